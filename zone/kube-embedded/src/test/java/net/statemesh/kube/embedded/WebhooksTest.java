// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import net.statemesh.kube.embedded.TestZone.Answer;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.machine.Parts;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One server on loopback is every webhook; the path says which. */
class WebhooksTest {

    private static final String CONFIGURATIONS = "/apis/admissionregistration.k8s.io/v1/%swebhookconfigurations";
    private static final String IN = "/api/v1/namespaces/default";
    private static final String MAPS = IN + "/configmaps";
    private static final String ALL = "'operations':['*'],'resources':['*/*']";
    private static final String ALLOW = "{'allowed':true}";
    private static final String DENY = "{'allowed':false,'status':{'code':403,'message':'not here'}}";

    private static final Map<String, Function<JsonNode, String>> HOOKS = new ConcurrentHashMap<>();
    private static final List<JsonNode> ASKED = new CopyOnWriteArrayList<>();
    private static TestZone zone;
    private static FakePod server;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        zone = TestZone.startForPods(folder);
        server = new FakePod(zone, "127.0.1.2", "hook.default.svc", WebhooksTest::answer);
        server.join(zone, "default", "hook");
        server.join(zone, "default", "alias");
    }

    @AfterAll
    static void stop() {
        server.close();
        zone.close();
    }

    @AfterEach
    void removeAll() {
        List.of("mutating", "validating")
                .forEach(kind -> assertThat(
                                zone.delete(CONFIGURATIONS.formatted(kind)).code())
                        .isEqualTo(200));
        ASKED.clear();
    }

    @Test
    void denialChangesNothingAndNamesTheWebhook() {
        hook(
                "validating",
                "no",
                "'operations':['CREATE'],'resources':['configmaps']",
                "",
                _ -> "{'allowed':false,'warnings':['old\\nway'],'status':{'message':'not here'}}");

        Answer denied = map(MAPS, "denied", "");

        assertThat(denied.code()).isEqualTo(400);
        assertThat(denied.message()).isEqualTo("admission webhook \"no.test.example\" denied the request: not here");
        assertThat(denied.warnings()).containsExactly("299 - \"old way\"");
        assertThat(zone.get(MAPS + "/denied").code()).isEqualTo(404);
        assertThat(ASKED.getFirst().toString())
                .contains(
                        "\"username\":\"admin\"",
                        "\"resource\":\"configmaps\"",
                        "\"namespace\":\"default\"",
                        "\"oldObject\":null");
    }

    /** kubernetes/kubernetes#78080: what a later webhook added was seen by no earlier one, nor by the server's own plugins. */
    @Test
    void injectedContainerGetsDefaultsTokenAndASecondLook() {
        String pods = "'operations':['CREATE'],'resources':['pods']";
        hook(
                "mutating",
                "a",
                pods,
                "'reinvocationPolicy':'IfNeeded',",
                request -> patch("[{'op':'add','path':'/metadata/labels','value':{'seen':'"
                        + request.at("/object/spec/containers").size() + "'}}]"));
        hook(
                "mutating",
                "b",
                pods,
                "",
                _ -> patch(
                        "[{'op':'add','path':'/spec/containers/-','value':{'name':'side','image':'x:1','unheardOf':1}}]"));

        Answer pod = zone.create(
                IN + "/pods?fieldValidation=Strict",
                "{'metadata':{'generateName':'p-'},'spec':{'containers':[{'name':'c','image':'x'}]}}");

        assertThat(pod.at("/metadata/labels/seen")).isEqualTo("2");
        assertThat(pod.at("/spec/containers/1/imagePullPolicy")).isEqualTo("IfNotPresent");
        assertThat(pod.at("/spec/containers/1/volumeMounts/0/name")).startsWith("kube-api-access-");
        assertThat(ASKED).hasSize(3);
    }

    @Test
    void updatesAreMutatedBeforeTheyAreValidatedAndDeletionsAreAskedAbout() {
        map(MAPS, "kept", "");
        hook(
                "mutating",
                "m",
                "'operations':['UPDATE'],'resources':['*']",
                "",
                _ -> patch("[{'op':'add','path':'/data/added','value':'yes'}]"));
        hook("validating", "v", ALL, "", request -> request.at("/object/data").has("added") ? ALLOW : DENY);

        assertThat(zone.merge(MAPS + "/kept", "{'data':{'k':'v'}}").at("/data/added"))
                .isEqualTo("yes");
        assertThat(zone.delete(MAPS + "/kept").code()).isEqualTo(403);
        assertThat(ASKED.getLast().at("/oldObject/data/k").asText()).isEqualTo("v");
        assertThat(zone.delete(MAPS + "?fieldSelector=metadata.name%3Dkept").code())
                .isEqualTo(403);
        assertThat(zone.get(MAPS + "/kept").code()).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[{'op':'replace','path':'/metadata/namespace','value':'kube-system'}]",
                "[{'op':'add','path':'/data','value':7}]",
                "[{'op':'remove','path':'/nothing'}]",
                "no patch"
            })
    void patchThatMakesNoSenseFailsTheRequest(String patch) {
        hook("mutating", "m", ALL, "'failurePolicy':'Ignore',", _ -> patch(patch));

        assertThat(map(MAPS, "patched", "").message())
                .contains("the patch of admission webhook \"m.test.example\" cannot be applied");
    }

    /** kubernetes/kubernetes#78226. */
    @Test
    void selectorsChooseByNamespaceAndByOldOrNewLabels() {
        String watched = zone.namespace("watched") + "/configmaps";
        map(watched, "labelled", "'guard':'on'");
        hook(
                "validating",
                "v",
                ALL,
                "'objectSelector':{'matchLabels':{'guard':'on'}},'namespaceSelector':{'matchExpressions':[{'key':'kubernetes.io/metadata.name','operator':'NotIn','values':['default']}]},",
                _ -> DENY);

        assertThat(map(MAPS, "labelled", "'guard':'on'").code()).isEqualTo(201);
        assertThat(map(watched, "plain", "").code()).isEqualTo(201);
        assertThat(map(watched, "another", "'guard':'on'").code()).isEqualTo(403);
        assertThat(zone.merge(watched + "/labelled", "{'metadata':{'labels':null}}")
                        .code())
                .isEqualTo(403);
    }

    /** open-policy-agent/gatekeeper#1353: kubectl diff failed on a webhook. */
    @Test
    void dryRunIsSaidToTheWebhookAndShowsItsPatch() {
        hook(
                "mutating",
                "m",
                ALL,
                "",
                request -> patch("[{'op':'add','path':'/data','value':{'dry':'" + request.path("dryRun") + "'}}]"));

        assertThat(map(MAPS + "?dryRun=All", "dry", "").at("/data/dry")).isEqualTo("true");
        assertThat(zone.get(MAPS + "/dry").code()).isEqualTo(404);
    }

    @Test
    void subresourcesAreAskedAboutInTheirOwnKinds() {
        String deployments = "/apis/apps/v1/namespaces/default/deployments";
        zone.create(
                deployments,
                "{'metadata':{'name':'d'},'spec':{'selector':{'matchLabels':{'a':'b'}},'template':{'metadata':{'labels':{'a':'b'}},'spec':{'containers':[{'name':'c','image':'x'}]}}}}");
        hook("validating", "whole", "'operations':['*'],'resources':['*']", "", _ -> DENY);
        hook(
                "validating",
                "v",
                "'operations':['CONNECT','CREATE'],'resources':['pods/exec','pods/eviction']",
                "",
                _ -> DENY);
        hook(
                "mutating",
                "m",
                "'operations':['UPDATE'],'resources':['*/scale']",
                "",
                _ -> patch("[{'op':'replace','path':'/spec/replicas','value':3}]"));

        assertThat(zone.get(IN + "/pods/hook/exec?command=sh&stdin=true").message())
                .contains("v.test.example");
        assertThat(zone.create(IN + "/pods/hook/eviction", "{}").message()).contains("v.test.example");
        assertThat(zone.merge(deployments + "/d/scale", "{'spec':{'replicas':50}}")
                        .at("/spec/replicas"))
                .isEqualTo("3");
        assertThat(ASKED)
                .extracting(request -> request.at("/kind/kind").asText())
                .containsExactly("PodExecOptions", "Eviction", "Scale");
        assertThat(ASKED.getFirst().at("/object/command/0").asText()).isEqualTo("sh");
    }

    @Test
    void customResourceIsShownInTheVersionThatTheRuleNames() {
        String version =
                "{'name':'%s','served':true,'storage':%s,'schema':{'openAPIV3Schema':{'type':'object','x-kubernetes-preserve-unknown-fields':true}}}";
        zone.create(
                "/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
                "{'metadata':{'name':'things.test.example'},'spec':{'group':'test.example','scope':'Cluster','names':{'plural':'things','kind':'Thing'},'versions':["
                        + version.formatted("v1", true) + "," + version.formatted("v2", false) + "]}}");
        hook(
                "mutating",
                "m",
                ALL,
                "",
                request -> patch("[{'op':'add','path':'/shown','value':" + request.at("/object/apiVersion") + "}]"));
        zone.patch(
                CONFIGURATIONS.formatted("mutating") + "/m",
                "application/json-patch+json",
                "[{\"op\":\"replace\",\"path\":\"/webhooks/0/rules/0/apiVersions\",\"value\":[\"v1\"]}]");

        Answer thing = zone.create(
                "/apis/test.example/v2/things",
                "{'apiVersion':'test.example/v2','kind':'Thing','metadata':{'name':'t'}}");

        assertThat(List.of(thing.at("/apiVersion"), thing.at("/shown")))
                .containsExactly("test.example/v2", "test.example/v1");
    }

    @Test
    void answerCountsOnlyFromTheRightServerToTheRightQuestion() {
        hook("validating", "v", ALL, "", _ -> "{'allowed':true,'uid':'another'}");
        assertThat(map(MAPS, "trusted", "").message()).contains("failed calling webhook", "expected response.uid");

        HOOKS.put("/v", _ -> ALLOW);
        client("{'service':{'namespace':'default','name':'alias','path':'/v'},'caBundle':'" + base64(zone.pem("ca.crt"))
                + "'}");
        assertThat(map(MAPS, "trusted", "").message()).contains("failed calling webhook", "alias.default.svc");
        client("{'url':'https://127.0.1.2:" + server.port() + "/v'}");
        assertThat(map(MAPS, "trusted", "").message()).contains("failed calling webhook", "certification path");
        client("{'url':'https://127.0.1.2:" + server.port() + "/v','caBundle':'" + base64(zone.pem("ca.crt")) + "'}");
        assertThat(map(MAPS, "trusted", "").code()).isEqualTo(201);
    }

    @Test
    void silentWebhookFailsOrIsIgnoredAsItsPolicySays() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
            hook("validating", "v", ALL, "'timeoutSeconds':1,", _ -> DENY);
            client("{'url':'https://127.0.0.1:" + silent.getLocalPort() + "'}");
            assertThat(map(MAPS, "late", "").message())
                    .contains("no response within its timeout of 1 s", "delete its configuration \"v\"");

            replace("failurePolicy", "'Ignore'");
            assertThat(map(MAPS, "late", "").code()).isEqualTo(201);
        }
    }

    /** More requests wait for the webhook than the server works on at once. */
    @Test
    @Tag("slow")
    void zoneGoesOnWhileAWebhookHangsOnEverything() throws IOException {
        zone.user("node", "system:node:n1", "system:nodes");
        try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor();
                ServerSocket hanging = new ServerSocket(0, 128, InetAddress.getLoopbackAddress());
                Parts connections = new Parts()) {
            hook("validating", "v", ALL, "'timeoutSeconds':30,", _ -> DENY);
            client("{'url':'https://127.0.0.1:" + hanging.getLocalPort() + "'}");
            hanging.setSoTimeout(20_000);
            for (int i = 0; i < 70; i++) {
                clients.execute(() -> map(MAPS, "waiting", ""));
                connections.keep(hanging.accept());
            }

            assertThat(zone.create(
                                    "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases",
                                    "{'metadata':{'name':'n1'}}")
                            .code())
                    .isEqualTo(201);
            assertThat(zone.merge("/api/v1/nodes/n1/status", "{'status':{'phase':'Running'}}")
                            .code())
                    .isEqualTo(200);
            assertThat(zone.call(
                                    "node",
                                    "PATCH",
                                    IN + "/pods/hook/status",
                                    "application/merge-patch+json",
                                    "{\"status\":{\"message\":\"well\"}}")
                            .code())
                    .isEqualTo(200);
            assertThat(zone.delete(CONFIGURATIONS.formatted("validating") + "/v")
                            .code())
                    .isEqualTo(200);
        }
    }

    /** Nodes enforce network policies from these slices, so a stale one would lend a pod's labels to another pod. */
    @Test
    void onlyTheEndpointSlicesOfTheMasterBypassWebhooks() {
        zone.user("master", "statemesh:master", "statemesh:masters", "system:masters");
        hook("validating", "v", ALL, "", _ -> DENY);
        String slices = "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices";
        String slice = "{\"metadata\":{\"name\":\"pods-1\"},\"addressType\":\"IPv4\"}";

        assertThat(zone.post(slices, slice).code()).isEqualTo(403);
        assertThat(zone.as("master", "POST", slices, slice).code()).isEqualTo(201);
        assertThat(zone.as("master", "POST", MAPS, "{\"metadata\":{\"name\":\"of-master\"}}")
                        .code())
                .isEqualTo(403);
    }

    private static void hook(String kind, String name, String rule, String more, Function<JsonNode, String> response) {
        HOOKS.put("/" + name, response);
        Answer created = zone.create(
                CONFIGURATIONS.formatted(kind), """
                {'metadata':{'name':'%1$s'},'webhooks':[{'name':'%1$s.test.example',%2$s'sideEffects':'None','admissionReviewVersions':['v1'],
                 'rules':[{'apiGroups':['*'],'apiVersions':['*'],%3$s}],
                 'clientConfig':{'service':{'namespace':'default','name':'hook','path':'/%1$s'},'caBundle':'%4$s'}}]}""".formatted(name, more, rule, base64(zone.pem("ca.crt"))));
        assertThat(created.code()).as(created.message()).isEqualTo(201);
    }

    private static void client(String config) {
        replace("clientConfig", config);
    }

    private static void replace(String field, String value) {
        assertThat(zone.patch(
                                CONFIGURATIONS.formatted("validating") + "/v",
                                "application/json-patch+json",
                                ("[{'op':'replace','path':'/webhooks/0/" + field + "','value':" + value + "}]")
                                        .replace('\'', '"'))
                        .code())
                .isEqualTo(200);
    }

    private static Answer map(String path, String name, String labels) {
        return zone.create(path, "{'metadata':{'name':'" + name + "','labels':{" + labels + "}}}");
    }

    private static String patch(String operations) {
        return "{'allowed':true,'patchType':'JSONPatch','patch':'" + base64(operations.replace('\'', '"')) + "'}";
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            ObjectNode review =
                    (ObjectNode) Json.parse(exchange.getRequestBody().readAllBytes());
            JsonNode request = review.remove("request");
            ASKED.add(request);
            String said =
                    HOOKS.get(exchange.getRequestURI().getPath()).apply(request).replace('\'', '"');
            review.putObject("response")
                    .put("uid", request.path("uid").asText())
                    .setAll((ObjectNode) Json.parse(said.getBytes(StandardCharsets.UTF_8)));
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(Json.bytes(review));
        }
    }
}
