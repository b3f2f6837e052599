// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Manifests that are accepted with a warning. */
class WarningsTest {
    @TempDir
    static Path folder;

    private static TestZone zone;

    @BeforeAll
    static void start() {
        zone = TestZone.start(
                folder,
                config -> config.withPodCheck(
                        (namespace, spec) -> spec.path("hostNetwork").asBoolean()
                                ? List.of("spec.hostNetwork is true\nin " + namespace)
                                : List.of()));
    }

    @AfterAll
    static void stop() {
        zone.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            configmaps             | metadata.clusterName  | {metadata: {name: a, clusterName: old}}
            services               | spec.topologyKeys     | {metadata: {name: a}, spec: {ports: [{port: 80}], topologyKeys: ['*']}}
            persistentvolumeclaims | spec.resources.claims | {metadata: {name: a}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}, claims: [{name: x}]}}}
            podtemplates           | template.metadata.clusterName | {metadata: {name: a}, template: {metadata: {clusterName: old}, spec: {containers: [{name: a, image: a}]}}}
            pods | spec.volumes[0].ephemeral.readOnly | {metadata: {name: a}, spec: {containers: [{name: a, image: a}], volumes: [{name: v, ephemeral: {readOnly: true, volumeClaimTemplate: {spec: {}}}}]}}
            """)
    void removedFieldIsDroppedWithAWarningEvenUnderStrictValidation(String resource, String field, String manifest) {
        String collection = "/api/v1/namespaces/default/" + resource;
        ObjectNode object = (ObjectNode) Manifests.yaml(manifest);
        TestZone.Answer created = zone.post(collection + "?fieldValidation=Strict", object.toString());
        assertThat(created.code()).as(created.message()).isEqualTo(201);
        assertThat(created.warnings()).singleElement().asString().contains(field + ": this field was removed");
        assertThat(created.body()
                        .at("/" + field.replace("[0]", ".0").replace('.', '/'))
                        .isMissingNode())
                .isTrue();

        object.put("apiVersion", "v1").put("kind", created.at("/kind"));
        TestZone.Answer applied = zone.patch(
                collection + "/a?fieldValidation=Strict&fieldManager=test&force=true",
                "application/apply-patch+yaml",
                object.toString());
        assertThat(applied.code()).as(applied.message()).isEqualTo(200);
        assertThat(applied.warnings()).singleElement().asString().contains(field);
    }

    /** Versions of kubectl that validate on the client go by these documents. */
    @Test
    void removedFieldsAreInTheOpenApiDocuments() {
        assertThat(zone.get("/openapi/v2")
                        .body()
                        .at("/definitions/io.k8s.api.core.v1.ServiceSpec/properties/topologyKeys/type")
                        .asText())
                .isEqualTo("array");
        assertThat(zone.get("/openapi/v3/api/v1").body().findValues("clusterName"))
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "deployments, spec.template",
        "daemonsets, spec.template",
        "statefulsets, spec.template",
        "replicasets, spec.template",
        "replicationcontrollers, spec.template",
        "jobs, spec.template",
        "podtemplates, template",
        "cronjobs, spec.jobTemplate.spec.template"
    })
    void dryRunWarnsAboutATemplateThatNodesRefuse(String resource, String template) {
        String dryRun = Manifests.collection(resource) + "?dryRun=All";
        assertThat(zone.post(dryRun, Manifests.of(resource, "plain").toString()).warnings())
                .isEmpty();
        TestZone.Answer response = zone.post(
                dryRun,
                Manifests.of(resource, "host", "/" + template.replace('.', '/') + "/spec/hostNetwork=true")
                        .toString());
        assertThat(response.code()).isEqualTo(201);
        assertThat(response.warnings())
                .containsExactly(
                        "299 - \"nodes will refuse this pod: " + template + ".spec.hostNetwork is true in default\"");
    }
}
