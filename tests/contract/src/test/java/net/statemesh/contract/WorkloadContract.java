// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contract;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Supplier;
import net.statemesh.contract.engine.Answer;
import net.statemesh.contract.engine.ApiClient;
import net.statemesh.contract.engine.Engine;
import net.statemesh.contract.engine.Trees;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the API makes of workloads and which it refuses, whether or not their controllers run. */
abstract class WorkloadContract extends Contract {
    /** Further fields of the specification, of the pod and of its container. */
    private static final String WORKLOAD = """
            {metadata: {name: web}, spec: {%s selector: {matchLabels: {app: web}},
              template: {metadata: {labels: {app: web}}, spec: {%s containers: [{%s name: c, image: 'x:1'}]}}}}""";

    private static final String JOB = """
            {metadata: {name: once}, spec: {parallelism: 0,
              template: {spec: {restartPolicy: Never, containers: [{name: c, image: 'x:1'}]}}}}""";

    WorkloadContract(Supplier<Engine> engine) {
        super(engine);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            deployments | /spec/replicas | 1
            deployments | /spec/strategy | {type: RollingUpdate, rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}}
            deployments | /spec/template/spec/containers/0/imagePullPolicy | IfNotPresent
            statefulsets | /spec/updateStrategy | {type: RollingUpdate, rollingUpdate: {partition: 0}}
            statefulsets | /spec/podManagementPolicy | OrderedReady
            daemonsets | /spec/updateStrategy/rollingUpdate/maxUnavailable | 1
            replicasets | /status | {replicas: 0}
            """)
    void defaultsAreFilledIn(String resource, String pointer, String expected) {
        assertThat(rehearse(resource, "", "", "").succeeded().body().at(pointer))
                .isEqualTo(Trees.yaml(expected));
    }

    @Test
    void templateGetsNeitherEmptyValuesNorWhatOnlyPodsGet() {
        Answer made = rehearse("deployments", "paused: false,", "", "args: [], resources: {limits: {cpu: 1000m}},")
                .succeeded();
        assertThat(made.body().path("spec").has("paused")).isFalse();
        assertThat(made.body().path("spec").findParents("args")).isEmpty();
        assertThat(made.body().path("spec").findParents("enableServiceLinks")).isEmpty();
        assertThat(made.body().at("/spec/template/spec/containers/0/resources"))
                .isEqualTo(Trees.yaml("{limits: {cpu: '1'}}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            deployments | replicas: -1, | '' | spec.replicas
            deployments | strategy: {type: Recreate, rollingUpdate: {}}, | '' | spec.strategy.rollingUpdate
            deployments | strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 0}}, | '' | spec.strategy.rollingUpdate.maxUnavailable
            deployments | minReadySeconds: 600, | '' | spec.progressDeadlineSeconds
            replicasets | '' | restartPolicy: Never, | spec.template.spec.restartPolicy
            daemonsets | '' | activeDeadlineSeconds: 5, | spec.template.spec.activeDeadlineSeconds
            statefulsets | podManagementPolicy: Random, | '' | spec.podManagementPolicy
            """)
    void refusalNamesTheField(String resource, String spec, String pod, String field) {
        assertThat(rehearse(resource, spec, pod, "").refused(422, "Invalid").fields())
                .contains(field);
    }

    @Test
    void selectorStaysAndMustFindTheTemplate() {
        String web = create("deployments");
        String labels = "template: {metadata: {labels: {app: other}}}";
        assertThat(admin.merge(web, "{spec: {%s}}", labels)
                        .refused(422, "Invalid")
                        .fields())
                .contains("spec.template.metadata.labels");
        assertThat(admin.merge(web, "{spec: {selector: {matchLabels: {app: other}}, %s}}", labels)
                        .refused(422, "Invalid")
                        .fields())
                .contains("spec.selector");
    }

    @Test
    void generationCountsChangesOfTheSpecification() {
        String web = create("replicasets");
        assertThat(admin.merge(web, "{metadata: {labels: {a: b}}}").text("/metadata/generation"))
                .isEqualTo("1");
        assertThat(admin.merge(web, "{spec: {minReadySeconds: 0}}").text("/metadata/generation"))
                .isEqualTo("1");
        assertThat(admin.merge(web, "{spec: {minReadySeconds: 5}}").text("/metadata/generation"))
                .isEqualTo("2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"deployments", "replicasets", "statefulsets"})
    void scaleSetsReplicasAndNamesTheSelector(String resource) {
        String web = create(resource);
        assertThat(admin.merge(web + "/scale", "{spec: {replicas: 1}}")
                        .succeeded()
                        .text("/status/selector"))
                .isEqualTo("app=web");
        assertThat(admin.get(web).text("/spec/replicas")).isEqualTo("1");
        admin.merge(web + "/scale", "{spec: {replicas: 0}}").succeeded();
        assertThat(admin.get(web).text("/spec/replicas")).isEqualTo("0");
    }

    @Test
    void strategyIsExchangedByAPatchThatRetainsItsType() {
        String web = create("deployments");
        admin.patch(web, ApiClient.STRATEGIC_PATCH, "{spec: {strategy: {type: Recreate}}}")
                .refused(422, "Invalid");
        Answer patched = admin.patch(
                web, ApiClient.STRATEGIC_PATCH, "{spec: {strategy: {$retainKeys: [type], type: Recreate}}}");
        assertThat(patched.succeeded().body().at("/spec/strategy")).isEqualTo(Trees.yaml("{type: Recreate}"));
    }

    @Test
    void jobLabelsItsPodsAndKeepsItsTemplate() {
        Answer job = admin.create(of("batch", "jobs"), JOB).succeeded();
        assertThat(job.text("/spec/template/metadata/labels/job-name")).isEqualTo("once");
        assertThat(job.body().at("/spec/selector/matchLabels").elements().next().asText())
                .isEqualTo(job.uid());
        assertThat(admin.merge(of("batch", "jobs/once"), "{spec: {template: {spec: {hostname: other}}}}")
                        .refused(422, "Invalid")
                        .fields())
                .contains("spec.template");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            192.0.2.1 | path: /, pathType: Prefix | spec.rules[0].host
            example.org | path: / | spec.rules[0].http.paths[0].pathType
            example.org | path: a, pathType: Exact | spec.rules[0].http.paths[0].path
            """)
    void ingressIsRefusedForItsRules(String host, String path, String field) {
        Answer refused = admin.create(
                of("networking.k8s.io", "ingresses"),
                "{metadata: {name: web}, spec: {rules: [{host: %s, http: {paths: [{%s, backend: {service: {name: web, port: {number: 80}}}}]}}]}}",
                host,
                path);
        assertThat(refused.refused(422, "Invalid").fields()).contains(field);
    }

    private Answer rehearse(String resource, String spec, String pod, String container) {
        return admin.create(of("apps", resource) + "?dryRun=All", WORKLOAD, spec, pod, container);
    }

    private String create(String resource) {
        admin.create(of("apps", resource), WORKLOAD, "replicas: 0,", "", "").succeeded();
        return of("apps", resource) + "/web";
    }

    private String of(String group, String resource) {
        return "/apis/" + group + "/v1/namespaces/" + namespace + "/" + resource;
    }
}
