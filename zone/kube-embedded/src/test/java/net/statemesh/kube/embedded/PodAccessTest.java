// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.kube.embedded.TestZone.Answer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How pods find the server and prove who they are. */
class PodAccessTest {

    private static final String SERVICE = "/api/v1/namespaces/default/services/kubernetes";
    private static final String SLICES = "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices";
    private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1";
    private static final String POD =
            "{'metadata':{'name':'%s'},'spec':{%s'initContainers':[{'name':'i','image':'x'}],'containers':[{'name':'c','image':'x'}]}}";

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
    void serviceLeadsToTheServerAndComesBack() {
        assertThat(zone.get(SERVICE).at("/spec/clusterIP")).isEqualTo("10.64.192.0");
        assertThat(zone.get(SERVICE).at("/spec/ports/0/port")).isEqualTo("443");
        String uid = zone.get(SERVICE).at("/metadata/uid");

        zone.delete(SERVICE);
        zone.merge(SLICES + "/kubernetes", "{'ports':[{'name':'https','port':1}]}");

        await().untilAsserted(() -> {
            assertThat(zone.get(SERVICE).at("/metadata/uid")).isNotEmpty().isNotEqualTo(uid);
            assertThat(zone.get(SLICES + "/kubernetes").at("/ports/0/port"))
                    .isEqualTo(Integer.toString(zone.server().port()));
        });
    }

    @Test
    void whoMayEditTheNamespaceCannotTurnTheServiceAside() {
        zone.user("eve", "eve");
        bind("default", "eve", "cluster-admin");
        String slice =
                "{\"metadata\":{\"name\":\"mine\",\"labels\":{\"kubernetes.io/service-name\":\"kubernetes\"}},\"addressType\":\"IPv4\",\"endpoints\":[]}";

        assertThat(zone.as("eve", "POST", SLICES, slice).message()).contains("is reserved for the API server");
        assertThat(zone.call(
                                "eve",
                                "PATCH",
                                SERVICE,
                                "application/merge-patch+json",
                                "{\"spec\":{\"selector\":{\"a\":\"b\"}}}")
                        .code())
                .isEqualTo(403);
    }

    @Test
    void everyNamespaceHasTheAuthorityAndStillGoes() {
        String namespace = zone.namespace("trusting");
        String root = namespace + "/configmaps/kube-root-ca.crt";
        assertThat(zone.get(root).at("/data/ca.crt")).isEqualTo(zone.pem("ca.crt"));

        zone.merge(root, "{'data':{'ca.crt':'other'}}");
        await().untilAsserted(
                        () -> assertThat(zone.get(root).at("/data/ca.crt")).isEqualTo(zone.pem("ca.crt")));

        zone.delete(namespace);
        await().until(() -> zone.get(namespace).code() == 404 && zone.get(root).code() == 404);
    }

    @Test
    void containersGetTheTokenUnlessPodOrAccountSayNo() {
        String namespace = zone.namespace("mounts");
        zone.create(namespace + "/serviceaccounts", "{'metadata':{'name':'shy'},'automountServiceAccountToken':false}");

        Answer plain = zone.create(namespace + "/pods", POD.formatted("plain", ""));
        assertThat(plain.at("/spec/volumes/0/projected/sources/0/serviceAccountToken/path"))
                .isEqualTo("token");
        assertThat(List.of("containers", "initContainers"))
                .allSatisfy(list -> assertThat(plain.at("/spec/" + list + "/0/volumeMounts/0/name"))
                        .startsWith("kube-api-access-")
                        .isEqualTo(plain.at("/spec/volumes/0/name")));
        assertThat(volumes(namespace, "no", "'automountServiceAccountToken':false,"))
                .isEmpty();
        assertThat(volumes(namespace, "shy", "'serviceAccountName':'shy',")).isEmpty();
        assertThat(volumes(namespace, "bold", "'serviceAccountName':'shy','automountServiceAccountToken':true,"))
                .hasSize(1);
        assertThat(zone.post(
                                namespace + "/pods",
                                "{\"metadata\":{\"name\":\"copy\"},\"spec\":"
                                        + plain.body().path("spec") + "}")
                        .body()
                        .at("/spec/volumes"))
                .hasSize(1);
    }

    @Test
    void nodeGetsOnlyTokensThatEndWithItsOwnPods() {
        String namespace = zone.namespace("tokens");
        zone.user("node", "system:node:n1", "system:nodes");
        zone.create(namespace + "/pods", POD.formatted("here", "'nodeName':'n1',"));
        zone.create(namespace + "/pods", POD.formatted("there", "'nodeName':'n2',"));
        String path = namespace + "/serviceaccounts/default/token";
        String request = "{\"spec\":{\"boundObjectRef\":{\"kind\":\"Pod\",\"name\":\"%s\"}}}";

        assertThat(zone.as("node", "POST", path, "{}").code()).isEqualTo(403);
        assertThat(zone.as("node", "POST", path, request.formatted("there")).code())
                .isEqualTo(403);
        assertThat(zone.as("node", "GET", namespace + "/configmaps/kube-root-ca.crt", null)
                        .code())
                .isEqualTo(200);
        String bearer = "Bearer "
                + zone.as("node", "POST", path, request.formatted("here")).at("/status/token");
        assertThat(zone.call("", "GET", "/api", null, null, "Authorization", bearer)
                        .code())
                .isEqualTo(200);

        zone.delete(namespace + "/pods/here?gracePeriodSeconds=0");
        assertThat(zone.call("", "GET", "/api", null, null, "Authorization", bearer)
                        .code())
                .isEqualTo(401);
    }

    @Test
    void zoneOfAnEarlierVersionGetsWhatItLacksAndKeepsWhatItHas(@TempDir Path folder) {
        try (TestZone earlier = TestZone.start(folder)) {
            String namespace = earlier.namespace("old");
            String role = RBAC + "/clusterroles/system:aggregate-to-edit";
            earlier.merge(role, "{'rules':[{'apiGroups':['own.example'],'resources':['things'],'verbs':['get']}]}");
            earlier.create(
                    "/api/v1/namespaces/default/services",
                    "{'metadata':{'name':'kubernetes'},'spec':{'ports':[{'port':80}]}}");

            earlier.restartForPods();

            assertThat(earlier.get(role).body().path("rules").toString())
                    .contains("own.example", "statefulsets", "cronjobs");
            await().until(() ->
                    earlier.get(namespace + "/configmaps/kube-root-ca.crt").code() == 200);
            assertThat(earlier.get(SERVICE).at("/spec/ports/0/port")).isEqualTo("80");
            earlier.delete(SERVICE);
            await().until(() -> earlier.get(SERVICE).at("/spec/ports/0/port").equals("443"));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "view,list,apps,deployments,true",
        "view,create,batch,jobs,false",
        "edit,patch,apps,statefulsets,true",
        "edit,update,coordination.k8s.io,leases,true",
        "admin,delete,policy,poddisruptionbudgets,true",
        "admin,create,'',limitranges,false"
    })
    void builtInRolesCoverWorkloads(String role, String verb, String group, String resource, boolean allowed) {
        bind("kube-public", role, role);
        String review =
                "{'spec':{'user':'%s','resourceAttributes':{'namespace':'kube-public','verb':'%s','group':'%s','resource':'%s'}}}"
                        .formatted(role, verb, group, resource);

        assertThat(zone.create("/apis/authorization.k8s.io/v1/subjectaccessreviews", review)
                        .at("/status/allowed"))
                .isEqualTo(Boolean.toString(allowed));
    }

    private static JsonNode volumes(String namespace, String name, String spec) {
        Answer created = zone.create(namespace + "/pods", POD.formatted(name, spec));
        assertThat(created.code()).isEqualTo(201);
        return created.body().at("/spec/volumes");
    }

    private static void bind(String namespace, String user, String role) {
        zone.create(
                RBAC + "/namespaces/" + namespace + "/rolebindings",
                "{'metadata':{'name':'%s'},'roleRef':{'apiGroup':'rbac.authorization.k8s.io','kind':'ClusterRole','name':'%s'},'subjects':[{'kind':'User','name':'%1$s'}]}"
                        .formatted(user, role));
    }
}
