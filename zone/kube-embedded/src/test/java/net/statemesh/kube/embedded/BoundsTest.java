// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.stream.Stream;
import net.statemesh.kube.embedded.TestZone.Answer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Quotas, limit ranges and priorities. */
class BoundsTest {

    private static TestZone zone;

    @BeforeAll
    static void start(@TempDir Path folder) {
        zone = TestZone.startForPods(folder);
    }

    @AfterAll
    static void stop() {
        zone.close();
    }

    @Test
    void objectsOfAnyKindAreCountedAndGivenBack() {
        String in = bounded("counts", "'secrets':'1','count/deployments.apps':'0','configmaps':'5'");

        assertThat(zone.create(in + "/secrets", "{'metadata':{'name':'a'}}").code())
                .isEqualTo(201);
        assertThat(zone.create(in + "/secrets", "{'metadata':{'name':'b'}}").message())
                .endsWith("exceeded quota: q, requested: secrets=1, used: secrets=1, limited: secrets=1");
        assertThat(zone.merge(in + "/secrets/a", "{'stringData':{'k':'v'}}").code())
                .as("a change of what is there")
                .isEqualTo(200);
        assertThat(zone.create(
                                "/apis/apps/v1/namespaces/counts/deployments",
                                "{'metadata':{'name':'d'},'spec':{'selector':{'matchLabels':{'a':'b'}},'template':{'metadata':{'labels':{'a':'b'}},'spec':{'containers':[{'name':'c','image':'x'}]}}}}")
                        .message())
                .contains("count/deployments.apps=1");

        zone.delete(in + "/secrets/a");
        await().untilAsserted(() -> assertThat(zone.get(in + "/resourcequotas/q")
                        .body()
                        .at("/status/used")
                        .toString())
                .contains("\"secrets\":\"0\"", "\"configmaps\":\"1\""));
    }

    @Test
    void claimsCountByTheirClassAlsoWhenTheyGrowOrNameNone() {
        zone.create(
                "/apis/storage.k8s.io/v1/storageclasses",
                "{'metadata':{'name':'gold','annotations':{'storageclass.kubernetes.io/is-default-class':'true'}},'provisioner':'x'}");
        String in = bounded(
                "claims", "'requests.storage':'10Gi','gold.storageclass.storage.k8s.io/requests.storage':'2Gi'");

        assertThat(claim(in, "a", "", "3Gi").message())
                .contains("gold.storageclass.storage.k8s.io/requests.storage=3Gi");
        assertThat(claim(in, "a", "'storageClassName':'tin',", "8Gi").code()).isEqualTo(201);
        assertThat(resize(in, "10Gi").code()).isEqualTo(200);
        assertThat(resize(in, "11Gi").message())
                .contains("requested: requests.storage=1Gi, used: requests.storage=10Gi");
    }

    @Test
    void serviceCannotChangeItsTypePastTheQuota() {
        String in = bounded("ports", "'services.nodeports':'1','services.loadbalancers':'0'");
        zone.create(
                in + "/services",
                "{'metadata':{'name':'s'},'spec':{'ports':[{'name':'a','port':1},{'name':'b','port':2}]}}");

        assertThat(zone.merge(in + "/services/s", "{'spec':{'type':'NodePort'}}")
                        .message())
                .contains("services.nodeports=2");
        assertThat(zone.merge(
                                in + "/services/s",
                                "{'spec':{'type':'LoadBalancer','allocateLoadBalancerNodePorts':false}}")
                        .message())
                .contains("requested: services.loadbalancers=1,");
    }

    @Test
    void podThatHasEndedGivesBackAllButItsCount() {
        String in = bounded(
                "ended", "'pods':'1','count/pods':'2','requests.example.com/dongle':'1','ephemeral-storage':'1Gi'");
        assertThat(pod(in, "big", "", "'requests':{'ephemeral-storage':'2Gi'}").message())
                .contains("ephemeral-storage=2Gi");
        pod(in, "a", "", "'limits':{'example.com/dongle':'1'}");
        assertThat(zone.get(in + "/resourcequotas/q").at("/status/used/requests.example.com~1dongle"))
                .isEqualTo("1");

        zone.merge(in + "/pods/a/status", "{'status':{'phase':'Succeeded'}}");
        await().untilAsserted(() -> assertThat(zone.get(in + "/resourcequotas/q")
                        .body()
                        .at("/status/used")
                        .toString())
                .contains("\"pods\":\"0\"", "\"count/pods\":\"1\"", "dongle\":\"0\""));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "'hard':{'secret':'1'} | Unsupported value",
                "'hard':{'secrets':'500m'} | must be an integer",
                "'hard':{'cpu':'-1'} | greater than or equal to 0",
                "'hard':{'secrets':'1'},'scopes':['Terminating'] | unsupported scope"
            })
    @Tag("slow")
    void quotaThatCouldNotBeHeldIsRefused(String spec, String why) {
        assertThat(zone.create(
                                "/api/v1/namespaces/default/resourcequotas",
                                "{'metadata':{'name':'q'},'spec':{" + spec + "}}")
                        .message())
                .contains(why);
    }

    /** redhat-developer/odo#1221: init containers get the defaults too, and the quota counts them. */
    @Test
    void defaultsComeBeforeTheQuotaAndLeaveWhatIsSaid() {
        String in = bounded("defaults", "'limits.memory':'2Gi'");
        range(in, "{'type':'Container','default':{'memory':'1536Mi'},'defaultRequest':{'memory':'64Mi'}}");

        Answer pod = pod(in, "a", "'initContainers':[{'name':'i','image':'x'}],", "'limits':{'memory':'512Mi'}");

        assertThat(pod.at("/spec/containers/0/resources/requests/memory")).isEqualTo("512Mi");
        assertThat(pod.at("/spec/initContainers/0/resources/requests/memory")).isEqualTo("64Mi");
        assertThat(pod.at("/status/qosClass")).isEqualTo("Burstable");
        assertThat(zone.get(in + "/resourcequotas/q").at("/status/used/limits.memory"))
                .isEqualTo("1536Mi");
    }

    @Test
    void boundsHoldForContainersPodsAndClaims() {
        String in = zone.namespace("ranges");
        claim(in, "a", "", "9Gi");
        range(
                in,
                "{'type':'Container','min':{'cpu':'100m'},'max':{'cpu':'1'},'maxLimitRequestRatio':{'cpu':'2'}},{'type':'Pod','max':{'memory':'1Gi'}},{'type':'PersistentVolumeClaim','max':{'storage':'1Gi'}}");

        assertThat(pod(in, "p", "", "'limits':{'cpu':'2','memory':'2Gi'}").message())
                .contains(
                        "maximum cpu usage per Container is 1, but limit is 2",
                        "maximum memory usage per Pod is 1Gi, but limit is 2Gi");
        assertThat(pod(in, "p", "", "'requests':{'cpu':'50m'}").message())
                .contains(
                        "minimum cpu usage per Container is 100m, but request is 50m",
                        "ratio per Container is 2",
                        "No limit is specified");
        assertThat(pod(in, "p", "", "'requests':{'cpu':'500m'},'limits':{'memory':'1Gi'}")
                        .code())
                .isEqualTo(201);
        assertThat(resize(in, "10Gi").message()).contains("maximum storage usage per PersistentVolumeClaim is 1Gi");
        assertThat(zone.merge(in + "/persistentvolumeclaims/a", "{'metadata':{'labels':{'a':'b'}}}")
                        .code())
                .isEqualTo(200);
    }

    @Test
    void priorityComesFromItsClassAlone() {
        String in = zone.namespace("priorities");
        String classes = "/apis/scheduling.k8s.io/v1/priorityclasses";
        assertThat(pod(in, "a", "'priorityClassName':'system-node-critical',", "")
                        .at("/spec/priority"))
                .isEqualTo("2000001000");
        assertThat(pod(in, "b", "'priorityClassName':'none',", "").message())
                .contains("no PriorityClass with name none");
        assertThat(pod(in, "b", "'priority':7,", "").message()).contains("spec.priority is 7");

        zone.create(classes, "{'metadata':{'name':'usual'},'value':5,'globalDefault':true,'preemptionPolicy':'Never'}");
        Answer usual = pod(in, "b", "", "");
        zone.delete(classes + "/usual");
        assertThat(Stream.of("priority", "priorityClassName", "preemptionPolicy")
                        .map(field -> usual.at("/spec/" + field)))
                .containsExactly("5", "usual", "Never");
    }

    private static String bounded(String namespace, String hard) {
        String in = zone.namespace(namespace);
        assertThat(zone.create(in + "/resourcequotas", "{'metadata':{'name':'q'},'spec':{'hard':{" + hard + "}}}")
                        .code())
                .isEqualTo(201);
        return in;
    }

    private static void range(String in, String limits) {
        assertThat(zone.create(in + "/limitranges", "{'metadata':{'name':'r'},'spec':{'limits':[" + limits + "]}}")
                        .code())
                .isEqualTo(201);
    }

    private static Answer pod(String in, String name, String spec, String resources) {
        return zone.create(
                in + "/pods",
                "{'metadata':{'name':'%s'},'spec':{%s'containers':[{'name':'c','image':'x','resources':{%s}}]}}"
                        .formatted(name, spec, resources));
    }

    private static Answer claim(String in, String name, String spec, String size) {
        return zone.create(
                in + "/persistentvolumeclaims",
                "{'metadata':{'name':'%s'},'spec':{%s'accessModes':['ReadWriteOnce'],'resources':{'requests':{'storage':'%s'}}}}"
                        .formatted(name, spec, size));
    }

    private static Answer resize(String in, String size) {
        return zone.merge(
                in + "/persistentvolumeclaims/a", "{'spec':{'resources':{'requests':{'storage':'" + size + "'}}}}");
    }
}
