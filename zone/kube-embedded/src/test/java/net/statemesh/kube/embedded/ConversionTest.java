// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import net.statemesh.kube.embedded.TestZone.Answer;
import net.statemesh.kube.embedded.object.Json;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Cups have {@code spec.size} in v1, which is stored, and {@code spec.volume} in v2. */
class ConversionTest {
    private static final String DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    private static final String SCHEMA =
            "{'openAPIV3Schema':{'type':'object','properties':{'spec':{'type':'object','properties':{'%s':{'type':'integer'}}}}}}";

    private static final AtomicInteger QUESTIONS = new AtomicInteger();
    private static final AtomicInteger NAMESPACES = new AtomicInteger();
    private static volatile Consumer<ObjectNode> spoil = _ -> {};
    private static TestZone zone;
    private static FakePod webhook;

    private String namespace;
    private String v1;
    private String v2;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        zone = TestZone.startForPods(folder);
        webhook = new FakePod(zone, "127.0.1.2", "hook.default.svc", ConversionTest::answer);
        webhook.join(zone, "default", "hook");
        Answer defined =
                define("test.example", "{'conversionReviewVersions':['v1'],'clientConfig':" + client("/") + "}");
        assertThat(defined.code()).as(defined.message()).isEqualTo(201);
    }

    @AfterAll
    static void stop() {
        webhook.close();
        zone.close();
    }

    @BeforeEach
    void beginWithOneCup() {
        spoil = _ -> {};
        namespace = "cups-" + NAMESPACES.incrementAndGet();
        zone.namespace(namespace);
        v1 = "/apis/test.example/v1/namespaces/" + namespace + "/cups";
        v2 = v1.replace("/v1/", "/v2/");
        assertThat(create("a").at("/spec/volume")).isEqualTo("3");
        QUESTIONS.set(0);
    }

    @Test
    void whatIsWrittenInOneVersionIsStoredInTheOther() {
        assertThat(zone.get(v1 + "/a").at("/spec/size")).isEqualTo("3");
        assertThat(QUESTIONS).hasValue(0);

        assertThat(zone.merge(v2 + "/a", "{'spec':{'volume':4}}").at("/metadata/generation"))
                .isEqualTo("2");
        assertThat(zone.get(v1 + "/a").at("/spec/size")).isEqualTo("4");
        assertThat(zone.merge(v2 + "/a/scale", "{'spec':{'replicas':5}}").at("/spec/replicas"))
                .isEqualTo("5");
        assertThat(zone.get(v1 + "/a").at("/spec/size")).isEqualTo("5");
    }

    @Test
    void patchThatChangesNothingWritesNothing() {
        String version = zone.get(v1 + "/a").at("/metadata/resourceVersion");

        assertThat(zone.merge(v2 + "/a", "{'spec':{'volume':3}}").at("/metadata/resourceVersion"))
                .isEqualTo(version);
    }

    @Test
    void listTakesOneQuestion() {
        create("b");
        QUESTIONS.set(0);

        assertThat(zone.get(v2).at("/items/1/spec/volume")).isEqualTo("3");
        assertThat(QUESTIONS).hasValue(1);
    }

    @Test
    void watchShowsItsOwnVersion() throws IOException {
        try (TestWatch watch = zone.watch(v2 + "?watch=true")) {
            assertThat(watch.next().at("/object/spec/volume").asInt()).isEqualTo(3);
            zone.merge(v1 + "/a", "{'spec':{'size':7}}");
            assertThat(watch.next().at("/object/spec/volume").asInt()).isEqualTo(7);
        }
    }

    @Test
    void admissionSeesAndPatchesTheVersionThatItAsksFor() {
        String configurations = "/apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations";
        zone.create(configurations, """
                {'metadata':{'name':'m'},'webhooks':[{'name':'m.test.example','sideEffects':'None','admissionReviewVersions':['v1'],
                 'rules':[{'apiGroups':['test.example'],'apiVersions':['v1'],'operations':['CREATE'],'resources':['cups']}],
                 'clientConfig':%s}]}""".formatted(client("/double")));
        Answer created = create("b");
        zone.delete(configurations + "/m");

        assertThat(created.at("/spec/volume")).isEqualTo("6");
    }

    @Test
    void webhookChangesLabelsAndNoOtherMetadata() {
        spoil = response -> response.withObject("/convertedObjects/0/metadata")
                .put("generation", 9)
                .putObject("labels")
                .put("seen", "yes");
        Answer shown = zone.get(v2 + "/a");
        assertThat(shown.at("/metadata/labels/seen")).isEqualTo("yes");
        assertThat(shown.at("/metadata/generation")).isEqualTo("1");

        spoil = response -> response.withObject("/convertedObjects/0/metadata").put("name", "other");
        assertThat(zone.get(v2 + "/a").message()).contains("convertedObjects[0].metadata.name=\"a\"");
    }

    @Test
    void whatTheStoredVersionDoesNotKnowIsNotStored() {
        spoil = response -> response.withObject("/convertedObjects/0/spec").put("colour", "red");
        create("b");

        assertThat(zone.get(v1 + "/b").at("/spec/size")).isEqualTo("3");
        assertThat(zone.get(v1 + "/b").at("/spec/colour")).isEmpty();
    }

    @Test
    void labelsOfAWebhookHaveToBeLabels() {
        spoil = response ->
                response.withObject("/convertedObjects/0/metadata/labels").put("seen", "by me");

        assertThat(create("b").message()).contains("convertedObjects[0].metadata.labels", "by me");
        assertThat(zone.get(v1 + "/b").code()).isEqualTo(404);
    }

    /** On Kubernetes a namespace stays Terminating while a conversion webhook is away. */
    @Test
    void failingWebhookChangesNothingAndHoldsUpNoDeletion() {
        spoil = response ->
                response.putObject("result").put("status", "Failure").put("message", "no way");

        assertThat(zone.merge(v2 + "/a", "{'spec':{'volume':4}}").message())
                .contains("conversion webhook for test.example/v2, Kind=Cup failed", "no way", "cups.test.example");
        assertThat(zone.get(v1 + "/a").at("/spec/size")).isEqualTo("3");
        zone.delete("/api/v1/namespaces/" + namespace);
        await().until(() -> zone.get("/api/v1/namespaces/" + namespace).code() == 404);
    }

    @Test
    void definitionHasToSayWhereItsWebhookIs() {
        assertThat(define("other.example", "{'conversionReviewVersions':['v9']}")
                        .message())
                .contains("spec.conversion.webhook.conversionReviewVersions", "spec.conversion.webhook.clientConfig");
    }

    private Answer create(String name) {
        return zone.create(
                v2,
                "{'apiVersion':'test.example/v2','kind':'Cup','metadata':{'name':'" + name + "'},'spec':{'volume':3}}");
    }

    private static Answer define(String group, String webhook) {
        return zone.create(
                DEFINITIONS, """
            {'metadata':{'name':'cups.%1$s'},'spec':{'group':'%1$s','scope':'Namespaced','names':{'plural':'cups','kind':'Cup'},
             'conversion':{'strategy':'Webhook','webhook':%2$s},
             'versions':[{'name':'v1','served':true,'storage':true,'schema':%3$s},
               {'name':'v2','served':true,'storage':false,'schema':%4$s,
                'subresources':{'scale':{'specReplicasPath':'.spec.volume','statusReplicasPath':'.status.volume'}}}]}}""".formatted(group, webhook, SCHEMA.formatted("size"), SCHEMA.formatted("volume")));
    }

    private static String client(String path) {
        return "{'service':{'namespace':'default','name':'hook','path':'%s'},'caBundle':'%s'}"
                .formatted(
                        path,
                        Base64.getEncoder().encodeToString(zone.pem("ca.crt").getBytes(StandardCharsets.UTF_8)));
    }

    private static void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            ObjectNode review =
                    (ObjectNode) Json.parse(exchange.getRequestBody().readAllBytes());
            JsonNode request = review.remove("request");
            ObjectNode response =
                    review.putObject("response").put("uid", request.path("uid").asText());
            if (exchange.getRequestURI().getPath().equals("/double")) {
                String patch = "[{\"op\":\"replace\",\"path\":\"/spec/size\",\"value\":"
                        + 2 * request.at("/object/spec/size").asInt() + "}]";
                response.put("allowed", true)
                        .put("patchType", "JSONPatch")
                        .put("patch", patch.getBytes(StandardCharsets.UTF_8));
            } else {
                convert(request, response);
            }
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(Json.bytes(review));
        }
    }

    private static void convert(JsonNode request, ObjectNode response) {
        QUESTIONS.incrementAndGet();
        String wanted = request.path("desiredAPIVersion").asText();
        response.putObject("result").put("status", "Success");
        ArrayNode converted = response.putArray("convertedObjects");
        for (JsonNode each : request.path("objects")) {
            ObjectNode cup = each.deepCopy();
            cup.put("apiVersion", wanted)
                    .putObject("spec")
                    .set(
                            wanted.endsWith("v1") ? "size" : "volume",
                            each.path("spec").elements().next());
            converted.add(cup);
        }
        spoil.accept(response);
    }
}
