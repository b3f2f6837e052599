// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import net.statemesh.kube.embedded.TestZone.Answer;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.protobuf.ProtobufBody;
import net.statemesh.kube.embedded.protobuf.ProtobufObject;
import net.statemesh.kube.embedded.schema.BuiltinTypes;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the workload kinds are given when they are stored: defaults, generations, status and scale. */
class WorkloadKindsTest {
    private static final String MERGE = "application/merge-patch+json";

    @TempDir
    static Path folder;

    private static TestZone zone;

    @BeforeAll
    static void start() {
        zone = TestZone.start(folder);
    }

    @AfterAll
    static void stop() {
        zone.close();
    }

    @ParameterizedTest
    @MethodSource("net.statemesh.kube.embedded.Manifests#resources")
    void objectThatIsWrittenBackAsItWasReadStaysAsItIs(String resource) {
        JsonNode made = create(resource, Manifests.of(resource, "same"));
        assertThat(zone.put(path(resource, "same"), made.toString()).body()).isEqualTo(made);
    }

    @ParameterizedTest
    @MethodSource("net.statemesh.kube.embedded.Manifests#resources")
    void objectThatIsWrittenBackAsProtobufStaysAsItIs(String resource) throws IOException, InterruptedException {
        ObjectNode made = (ObjectNode) create(resource, Manifests.of(resource, "encoded"));
        String[] version = ("/" + made.path("apiVersion").asText()).split("/", -1);
        String type = BuiltinTypes.load()
                .nameOf(
                        version[version.length - 2],
                        version[version.length - 1],
                        made.path("kind").asText());
        HttpRequest request = HttpRequest.newBuilder(URI.create(zone.url() + path(resource, "encoded")))
                .header("Content-Type", ProtobufBody.MEDIA_TYPE)
                .PUT(HttpRequest.BodyPublishers.ofByteArray(ProtobufObject.of(made, type)))
                .build();
        byte[] answer = zone.client(TestZone.ADMIN)
                .send(request, HttpResponse.BodyHandlers.ofByteArray())
                .body();
        assertThat(Json.parseTrusted(answer)).isEqualTo(made);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            deployments | {readyReplicas: 1, updatedReplicas: 2} | 1/1,2,0,AGE,web,web:1,app=web
            replicationcontrollers | {replicas: 3} | 1,3,0,AGE,web,web:1,app=web
            daemonsets | {desiredNumberScheduled: 3, numberReady: 2} | 3,0,2,0,0,<none>,AGE,web,web:1,app=web
            cronjobs | {active: [{name: a}]} | 0 3 * * *,<none>,False,1,<none>,AGE,web,web:1,<none>
            horizontalpodautoscalers | {currentReplicas: 2} | Deployment/web,cpu: <unknown>/80%,1,3,2,AGE
            poddisruptionbudgets | {disruptionsAllowed: 2} | 1,N/A,2,AGE
            ingresses | {loadBalancer: {ingress: [{ip: 192.0.2.1}]}} | <none>,shop.example.org,192.0.2.1,80,AGE
            """)
    void tableHasKubernetesColumns(String resource, String status, String cells) {
        create(resource, Manifests.of(resource, "row"));
        zone.patch(
                path(resource, "row/status"),
                MERGE,
                Manifests.yaml("{status: " + status + "}").toString());
        Answer table = zone.call(
                TestZone.ADMIN,
                "GET",
                path(resource, "row"),
                null,
                null,
                "Accept",
                "application/json;as=Table;v=v1;g=meta.k8s.io");
        assertThat(table.body()
                        .at("/rows/0/cells")
                        .valueStream()
                        .map(cell -> cell.asText().replaceFirst("^\\d+s$", "AGE")))
                .containsExactly(("row," + cells).split(",", -1));
    }

    @Test
    void jobsAreSelectedByHowManyPodsSucceeded() {
        create("jobs", Manifests.of("jobs", "done"));
        create("jobs", Manifests.of("jobs", "busy"));
        zone.patch(path("jobs", "done/status"), MERGE, "{\"status\":{\"succeeded\":1}}");
        String selected = Manifests.collection("jobs") + "?fieldSelector=status.successful=";
        assertThat(zone.get(selected + 1).body().findValuesAsText("job-name")).containsOnly("done");
        assertThat(zone.get(selected + 0).body().findValuesAsText("job-name"))
                .contains("busy")
                .doesNotContain("done");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            deployments | /spec/strategy | {type: RollingUpdate, rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}}
            deployments | /spec/progressDeadlineSeconds | 600
            deployments | /spec/template/spec/containers/0/imagePullPolicy | IfNotPresent
            deployments | /status | {}
            replicasets | /status | {replicas: 0}
            statefulsets | /spec/updateStrategy | {type: RollingUpdate, rollingUpdate: {partition: 0}}
            statefulsets | /spec/persistentVolumeClaimRetentionPolicy | {whenDeleted: Retain, whenScaled: Retain}
            daemonsets | /spec/updateStrategy/rollingUpdate | {maxSurge: 0, maxUnavailable: 1}
            replicationcontrollers | /spec/selector | {app: web}
            jobs | /spec/backoffLimit | 6
            jobs | /spec/completions | 1
            cronjobs | /spec/concurrencyPolicy | Allow
            horizontalpodautoscalers | /spec/metrics/0/resource | {name: cpu, target: {type: Utilization, averageUtilization: 80}}
            limitranges | /spec/limits/0/defaultRequest | {cpu: '2'}
            mutatingwebhookconfigurations | /webhooks/0/clientConfig/service/port | 443
            validatingwebhookconfigurations | /webhooks/0/rules/0/scope | '*'
            controllerrevisions | /data | {spec: {paused: false}}
            """)
    void fillsInKubernetesDefaults(String resource, String pointer, String expected) {
        Answer made = zone.post(
                Manifests.collection(resource) + "?dryRun=All",
                Manifests.of(resource, "defaults").toString());
        assertThat(made.body().at(pointer))
                .as(made.message())
                .isEqualTo(Manifests.yaml("{is: " + expected + "}").path("is"));
    }

    @Test
    void generationCountsChangesOfTheSpecificationAlone() {
        JsonNode made = create("replicasets", Manifests.of("replicasets", "counted", "/status/replicas=7"));
        String set = path("replicasets", "counted");
        assertThat(made.at("/status/replicas").asInt()).isZero();
        assertThat(generation(set, "{metadata: {labels: {a: b}}}")).isEqualTo(1);
        assertThat(generation(set + "/status", "{status: {replicas: 1}, spec: {replicas: 5}}"))
                .isEqualTo(1);
        assertThat(generation(set, "{spec: {minReadySeconds: 0}}")).isEqualTo(1);
        assertThat(generation(set, "{spec: {replicas: 2}}")).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"deployments", "replicasets", "statefulsets", "replicationcontrollers"})
    void scaleReadsAndWritesReplicas(String resource) {
        create(resource, Manifests.of(resource, "scaled"));
        String object = path(resource, "scaled");
        assertThat(zone.get(object + "/scale").at("/status/selector")).isEqualTo("app=web");
        assertThat(zone.patch(object + "/scale", MERGE, "{\"spec\":{\"replicas\":4}}")
                        .at("/spec/replicas"))
                .isEqualTo("4");
        assertThat(zone.put(object + "/scale", "{\"spec\":{}}").code()).isEqualTo(200);
        assertThat(zone.get(object).at("/spec/replicas")).isEqualTo("0");
        assertThat(zone.get(object).at("/metadata/generation")).isEqualTo("3");
    }

    @Test
    void jobSelectsThePodsThatCarryItsUid() {
        JsonNode job = create("jobs", Manifests.of("jobs", "labelled"));
        String uid = job.at("/metadata/uid").asText();
        assertThat(job.at("/spec/selector"))
                .isEqualTo(Manifests.yaml("{matchLabels: {batch.kubernetes.io/controller-uid: '" + uid + "'}}"));
        assertThat(job.at("/spec/template/metadata/labels")).isEqualTo(Manifests.yaml("""
                {job-name: labelled, batch.kubernetes.io/job-name: labelled,
                 controller-uid: '%s', batch.kubernetes.io/controller-uid: '%s'}""".formatted(uid, uid)));
    }

    private static JsonNode create(String resource, ObjectNode object) {
        Answer made = zone.post(Manifests.collection(resource), object.toString());
        assertThat(made.code()).as(made.message()).isEqualTo(201);
        return made.body();
    }

    private static long generation(String path, String patch) {
        return zone.patch(path, MERGE, Manifests.yaml(patch).toString())
                .body()
                .at("/metadata/generation")
                .asLong();
    }

    private static String path(String resource, String name) {
        return Manifests.collection(resource) + "/" + name;
    }
}
