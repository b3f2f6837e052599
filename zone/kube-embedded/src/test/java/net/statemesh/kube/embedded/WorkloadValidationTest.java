// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.kube.embedded.TestZone.Answer;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.kube.embedded.resource.ResourceRegistry;
import net.statemesh.kube.embedded.resource.ResourceType;
import net.statemesh.kube.embedded.rules.BuiltinRules;
import net.statemesh.kube.embedded.rules.KindRules;
import net.statemesh.kube.embedded.schema.Defaults;
import net.statemesh.kube.embedded.schema.Fields;
import net.statemesh.kube.embedded.schema.TypeCheck;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Which workloads and changes of them are refused, and which field is named. */
class WorkloadValidationTest {
    @TempDir
    static Path folder;

    private static TestZone zone;

    @BeforeAll
    static void start() {
        zone = TestZone.start(folder);
        Manifests.resources()
                .forEach(resource -> zone.post(
                        Manifests.collection(resource),
                        Manifests.of(resource, "there").toString()));
    }

    @AfterAll
    static void stop() {
        zone.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            deployments | /spec/selector/matchLabels/app=other | spec.template.metadata.labels
            deployments | /spec/selector={} | spec.selector
            deployments | /spec/selector=null | spec.selector
            deployments | /spec/selector/matchExpressions=[{key: a, operator: In}] | spec.selector.matchExpressions[0].values
            deployments | /spec/replicas=-1 | spec.replicas
            deployments | /spec/minReadySeconds=600 | spec.progressDeadlineSeconds
            deployments | /spec/strategy/rollingUpdate={maxSurge: 0%, maxUnavailable: 0} | spec.strategy.rollingUpdate.maxUnavailable
            deployments | /spec/strategy/rollingUpdate/maxSurge='2' | spec.strategy.rollingUpdate.maxSurge
            deployments | /spec/template/spec/restartPolicy=Never | spec.template.spec.restartPolicy
            deployments | /spec/template/spec/containers/0/name=Web | spec.template.spec.containers[0].name
            deployments | /spec/template/metadata/labels/b='a b' | spec.template.metadata.labels
            replicasets | /spec/template/spec/activeDeadlineSeconds=5 | spec.template.spec.activeDeadlineSeconds
            replicationcontrollers | /spec/selector={app: other} | spec.template.metadata.labels
            replicationcontrollers | /spec=null | spec.template
            daemonsets | /spec/updateStrategy/rollingUpdate/maxSurge=1 | spec.updateStrategy.rollingUpdate.maxSurge
            statefulsets | /metadata/name=a.b | metadata.name
            statefulsets | /spec/updateStrategy={type: OnDelete, rollingUpdate: {}} | spec.updateStrategy.rollingUpdate
            statefulsets | /spec/volumeClaimTemplates=[{metadata: {name: a}, spec: {accessModes: [ReadWriteOnce]}}] | spec.volumeClaimTemplates[0].spec.resources[storage]
            statefulsets | /spec/template/spec/containers/0/volumeMounts=[{name: a, mountPath: /a}] | spec.template.spec.containers[0].volumeMounts[0].name
            controllerrevisions | /data=null | data
            podtemplates | /template/spec/containers=[] | template.spec.containers
            jobs | /spec/template/spec/restartPolicy=null | spec.template.spec.restartPolicy
            jobs | /spec/selector/matchLabels/app=a; /spec/template/metadata/labels/app=a | spec.selector
            jobs | /spec/manualSelector=true | spec.selector
            jobs | /spec/backoffLimitPerIndex=1 | spec.backoffLimitPerIndex
            jobs | /spec/completionMode=Indexed; /spec/parallelism=2 | spec.completions
            jobs | /spec/completionMode=Indexed; /spec/successPolicy/rules=[{succeededIndexes: 0-1}] | spec.successPolicy.rules[0].succeededIndexes
            jobs | /spec/podFailurePolicy/rules=[{action: Ignore, onExitCodes: {operator: In, values: [0]}}] | spec.podFailurePolicy.rules[0].onExitCodes.values[0]
            cronjobs | /spec/schedule='61 * * * *' | spec.schedule
            cronjobs | /spec/schedule='CRON_TZ=UTC 0 3 * * *' | spec.schedule
            cronjobs | /spec/timeZone=Local | spec.timeZone
            cronjobs | /spec/concurrencyPolicy=Queue | spec.concurrencyPolicy
            cronjobs | /spec/jobTemplate/spec/backoffLimit=-1 | spec.jobTemplate.spec.backoffLimit
            horizontalpodautoscalers | /spec/minReplicas=4 | spec.maxReplicas
            horizontalpodautoscalers | /spec/metrics=[{type: Pods, resource: {name: cpu}}] | spec.metrics[0].pods
            horizontalpodautoscalers | /spec/behavior/scaleUp/policies=[{type: Pods, value: 1}] | spec.behavior.scaleUp.policies[0].periodSeconds
            poddisruptionbudgets | /spec/maxUnavailable=1 | spec
            poddisruptionbudgets | /spec/minAvailable=101% | spec.minAvailable
            ingresses | /spec={} | spec
            ingresses | /spec/rules/0/host=192.0.2.1 | spec.rules[0].host
            ingresses | /spec/rules/0/host='a.*.org' | spec.rules[0].host
            ingresses | /spec/rules/0/http/paths/0/path=/a/../b | spec.rules[0].http.paths[0].path
            ingresses | /spec/rules/0/http/paths/0/pathType=null | spec.rules[0].http.paths[0].pathType
            ingresses | /spec/defaultBackend/service={name: web} | spec.defaultBackend.service.port
            ingressclasses | /spec/controller=router | spec.controller
            priorityclasses | /value=1000000001 | value
            priorityclasses | /metadata/name=system-mine | metadata.name
            runtimeclasses | /handler=null | handler
            limitranges | /spec/limits/0/default={cpu: 3}; /spec/limits/0/defaultRequest={cpu: 1} | spec.limits[0].default[cpu]
            mutatingwebhookconfigurations | /webhooks/0/sideEffects=Some | webhooks[0].sideEffects
            mutatingwebhookconfigurations | /webhooks/0/clientConfig={url: 'http://example.org'} | webhooks[0].clientConfig.url
            validatingwebhookconfigurations | /webhooks/0/timeoutSeconds=31 | webhooks[0].timeoutSeconds
            validatingwebhookconfigurations | /webhooks/0/rules/0/operations=['*', CREATE] | webhooks[0].rules[0].operations
            """)
    void refusesToCreate(String resource, String changes, String field) {
        assertRefused(
                zone.post(
                        Manifests.collection(resource),
                        Manifests.of(resource, "bad", changes).toString()),
                field);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            deployments | /spec/selector/matchLabels/app=b; /spec/template/metadata/labels/app=b | spec.selector
            statefulsets | /spec/serviceName=other | spec
            jobs | /spec/template/spec/containers/0/image=other | spec.template
            jobs | /spec/template/spec/nodeSelector={a: b} | spec.template
            jobs | /spec/completions=5 | spec.completions
            controllerrevisions | /data/a=1 | data
            priorityclasses | /value=11 | value
            ingressclasses | /spec/controller=example.org/other | spec.controller
            """)
    void refusesToChange(String resource, String changes, String field) {
        assertRefused(change(resource, "there", changes), field);
    }

    @Test
    void suspendedJobMayStillBePlacedElsewhere() {
        zone.post(
                Manifests.collection("jobs"),
                Manifests.of("jobs", "queued", "/spec/suspend=true").toString());
        assertThat(change("jobs", "queued", "/spec/template/spec/nodeSelector={a: b}")
                        .code())
                .isEqualTo(200);
        assertRefused(change("jobs", "queued", "/spec/template/spec/containers/0/image=other"), "spec.template");
    }

    /** kubernetes/kubernetes#50850: such a CronJob was accepted and could never make a job. */
    @Test
    void cronJobLeavesRoomInItsNameForThoseOfItsJobs() {
        String cronJobs = Manifests.collection("cronjobs");
        assertThat(zone.post(cronJobs, Manifests.of("cronjobs", "a".repeat(52)).toString())
                        .code())
                .isEqualTo(201);
        assertRefused(
                zone.post(cronJobs, Manifests.of("cronjobs", "a".repeat(53)).toString()), "metadata.name");
    }

    /** Every field of every sample is in turn made null, a list with a null, and empty. */
    @ParameterizedTest
    @MethodSource("net.statemesh.kube.embedded.Manifests#resources")
    void noHoleInAnObjectIsAFaultOfTheServer(String resource) {
        ResourceType type = new ResourceRegistry()
                .all().stream()
                        .filter(each -> each.plural().equals(resource))
                        .findFirst()
                        .orElseThrow();
        KindRules rules = BuiltinRules.of(type.id());
        ObjectNode whole =
                (ObjectNode) zone.get(Manifests.collection(resource) + "/there").body();
        Meta.of(whole).remove("managedFields");
        for (String pointer : pointers(whole, "").toList()) {
            for (String hole : List.of("null", "[null]", "{}")) {
                ObjectNode holed = Manifests.changed(whole, pointer + "=" + hole);
                Fields.dropNulls(holed, type.schema());
                if (TypeCheck.first(holed, type.schema(), "").isEmpty()) {
                    assertThatCode(() -> {
                                rules.prepareCreate(holed);
                                rules.normalize(holed, type.schema());
                                Defaults.apply(holed, type.schema());
                                rules.fillIn(holed);
                                rules.validate(holed, new ArrayList<>());
                                rules.validateUpdate(holed, whole, new ArrayList<>());
                            })
                            .as("%s=%s", pointer, hole)
                            .doesNotThrowAnyException();
                }
            }
        }
    }

    private static Stream<String> pointers(JsonNode node, String at) {
        if (node.isArray()) {
            return pointers(node.path(0), at + "/0");
        }
        return node.propertyStream()
                .filter(each -> !each.getKey().contains("/"))
                .flatMap(each -> Stream.concat(
                        Stream.of(at + "/" + each.getKey()), pointers(each.getValue(), at + "/" + each.getKey())));
    }

    private static Answer change(String resource, String name, String changes) {
        String path = Manifests.collection(resource) + "/" + name;
        return zone.put(path, Manifests.changed(zone.get(path).body(), changes).toString());
    }

    private static void assertRefused(Answer answer, String field) {
        assertThat(answer.code()).as(answer.message()).isEqualTo(422);
        assertThat(answer.body().at("/details/causes").findValuesAsText("field"))
                .as(answer.message())
                .containsOnly(field);
    }
}
