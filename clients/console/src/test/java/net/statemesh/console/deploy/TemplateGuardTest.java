// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static net.statemesh.console.TestConsole.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.Labels;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.client.Kubeconfig;
import net.statemesh.cli.client.TokenAccounts;
import net.statemesh.cli.deploy.Deployer;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.cli.template.Template;
import net.statemesh.cli.template.TemplateCatalog;
import net.statemesh.cli.template.TemplateInstance;
import net.statemesh.console.TestBrowser;
import net.statemesh.console.TestConsole;
import net.statemesh.machine.Json;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A deploy of a template gives existing data neither new secrets nor other images. */
class TemplateGuardTest {
    private static final String WIKI = """
            x-template: {title: Wiki, description: A wiki., secrets: [DATA_KEY]}
            services:
              ${INSTANCE}:
                image: wiki:1
                scale: 0
                depends_on: ["${INSTANCE}-db"]
              ${INSTANCE}-db:
                image: db:1
                scale: 0
                environment: {KEY: "${DATA_KEY}"}
                volumes: ["data:/data"]
            volumes:
              data: {x-statemesh: {size: 1g}}
            """;
    private static final String NO_SECRET = "The Secret template.team is missing";
    private static final Map<String, String> REQUEST = Map.of("template", "wiki", "name", "team");

    private final TestConsole console = TestConsole.reset();
    private final ApiClient admin = console.administrator();
    private final TemplateCatalog catalog = new TemplateCatalog(admin);
    private final String name = console.name("owner");
    private final TestBrowser owner = console.signedIn(name);
    private final String project = console.project(name);
    private final String base = "/api/projects/" + project;
    private final String secret = ApiPaths.secrets(project) + "/template.team";
    private final String claim = ApiPaths.claims(project) + "/team-db-data";

    @BeforeEach
    void addTemplate() {
        offer(WIKI);
    }

    @AfterEach
    void removeTemplate() {
        catalog.remove("wiki");
    }

    @Test
    void deletedSecretIsNotReplacedWhileApplicationsOrVolumesExist() {
        deployWithVolume();
        admin.delete(secret);

        assertThat(refusal()).contains(NO_SECRET, "application team", "volume team-db-data");
        delete("team", "team-db");
        assertThat(refusal()).contains(NO_SECRET, "volume team-db-data").doesNotContain("application team");
        assertThat(admin.find(secret)).isEmpty();

        deleteClaim();
        deploy(REQUEST);
    }

    @Test
    void volumeThatItsApplicationWouldGetBackCountsAsData() {
        ObjectNode volume = TokenAccounts.object(ApiGroup.API_VERSION, "Volume", "kept");
        volume.withObject("/metadata/labels").put(Labels.APPLICATION, "team-db");
        volume.putObject("spec");
        admin.create(ApiPaths.volumes(project), volume);
        String path = ApiPaths.volumes(project) + "/kept";
        patch(path + "/status", "{'status': {'claim': 'team-db-data'}}");
        assertThat(refusal()).contains(NO_SECRET, "volume team-db-data");

        patch(path, "{'metadata': {'labels': {'" + Labels.APPLICATION + "': null}}}");
        deploy(REQUEST);
    }

    @Test
    void sharedFileSystemCountsAsData() {
        offer(WIKI.replace("size: 1g", "shared: true"));
        ObjectNode files = TokenAccounts.object(ApiGroup.API_VERSION, "FileSystem", "template-team-data");
        files.putObject("spec");
        admin.create("/apis/" + ApiGroup.API_VERSION + "/namespaces/" + project + "/filesystems", files);

        assertThat(refusal()).contains(NO_SECRET, "file system template-team-data");
    }

    @Test
    void externalVolumeDoesNotPreventTheFirstDeploy() {
        deployWithVolume();
        delete("team", "team-db");
        offer(WIKI.replace("x-statemesh: {size: 1g}", "external: true, name: team-db-data"));

        deploy(Map.of("template", "wiki", "name", "other"));
    }

    @Test
    void damagedSecretIsRefusedUntilItIsRepaired() {
        deployWithVolume();
        JsonNode data = admin.get(secret).path("data");
        patch(secret, "{'data': {'DATA_KEY': ''}}");
        assertThat(refusal()).contains("has no value for DATA_KEY");

        admin.delete(secret);
        admin.create(
                ApiPaths.secrets(project),
                TokenAccounts.object("v1", "Secret", "template.team").set("data", data));
        assertThat(refusal()).contains("kubectl label secret template.team", "statemesh.net/template=wiki");

        patch(secret, "{'metadata': {'labels': {'statemesh.net/template': 'wiki'}}}");
        deploy(REQUEST);
        assertThat(admin.get(secret).path("data")).isEqualTo(data);
    }

    @Test
    void lookupThatFailsStopsTheDeployBeforeAnyWrite() throws IOException {
        for (String resource : List.of("/secrets/template.team", "/persistentvolumeclaims", "/volumes")) {
            List<String> methods = new CopyOnWriteArrayList<>();
            HttpServer proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            proxy.createContext("/", exchange -> {
                methods.add(exchange.getRequestMethod());
                String path = exchange.getRequestURI().toString();
                Optional<JsonNode> found = admin.findPath(path);
                byte[] body = found.map(JsonNode::toString)
                        .orElse("{\"details\": {\"name\": \"any\"}}")
                        .getBytes(UTF_8);
                int status = found.isPresent() ? 200 : 404;
                exchange.sendResponseHeaders(path.contains(resource) ? 403 : status, body.length);
                exchange.getResponseBody().write(body);
                exchange.close();
            });
            proxy.start();
            URI address = URI.create("http://127.0.0.1:" + proxy.getAddress().getPort());
            try (ApiClient api = new ApiClient(new Kubeconfig(address, "user", null, null, null, null))) {
                assertThatThrownBy(() -> deployWith(api, DeployListener.SILENT))
                        .isInstanceOfSatisfying(
                                StateMeshException.class,
                                e -> assertThat(e.code()).isEqualTo(ClientErrors.FORBIDDEN));
            } finally {
                proxy.stop(0);
            }
            assertThat(methods).as(resource).containsOnly("GET");
        }
    }

    @Test
    void firstDeployThatFailedHalfwayCanBeRepeated() {
        failAfterTheDatabase();
        Map<String, String> values = TemplateInstance.secrets(admin, project, "team");

        offer(WIKI.replace("wiki:1", "wiki:2"));
        deploy(REQUEST);

        assertThat(TemplateInstance.secrets(admin, project, "team")).isEqualTo(values);
    }

    @Test
    @Tag("slow")
    void deletedApplicationKeepsItsVersionWhileTheVolumesExist() {
        deployWithVolume();
        deploy(Map.of("name", "team", "image", "wiki:2"));
        delete("team", "team-db");
        assertThat(refusal()).contains("'team' last ran wiki:2, but the template has wiki:1");

        offer(WIKI.replace("wiki:1", "wiki:2"));
        deploy(REQUEST);

        delete("team", "team-db");
        deleteClaim();
        offer(WIKI);
        failAfterTheDatabase();
        deploy(REQUEST);
    }

    @Test
    void applicationThatWasDeletedDirectlyNeedsItsImageConfirmed() {
        deployWithVolume();
        delete("team");
        deploy(REQUEST);
        deploy(Map.of("name", "team", "image", "wiki:2"));
        admin.delete(ApiPaths.application(project, "team"));
        eventually(() ->
                assertThat(admin.find(ApiPaths.application(project, "team"))).isEmpty());

        assertThat(refusal()).contains("is not recorded", "image.statemesh.net/team=wiki:1");

        patch(secret, "{'metadata': {'annotations': {'image.statemesh.net/team': 'wiki:1'}}}");
        deploy(REQUEST);
    }

    @Test
    @Tag("slow")
    void secretOfAnEarlierReleaseWorksButVouchesForNoImage() {
        deployWithVolume();
        delete("team");
        patch(secret, "{'metadata': {'annotations': null}}");
        assertThat(refusal()).contains("is not recorded");

        patch(secret, "{'metadata': {'annotations': {'image.statemesh.net/team': 'wiki:1'}}}");
        deploy(REQUEST);
        patch(secret, "{'metadata': {'annotations': null}}");
        deploy(REQUEST);
        offer(WIKI.replace("services:\n", "services:\n  ${INSTANCE}-cache: {image: 'cache:1', scale: 0}\n"));
        deploy(REQUEST);
    }

    private void failAfterTheDatabase() {
        DeployListener failing = new DeployListener() {
            @Override
            public void progress(String line) {}

            @Override
            public void done(String line) {
                throw new IllegalStateException("interrupted");
            }
        };
        assertThatThrownBy(() -> deployWith(admin, failing)).hasMessage("interrupted");
        assertThat(admin.find(ApiPaths.application(project, "team"))).isEmpty();
        eventually(() -> assertThat(admin.find(claim)).isPresent());
    }

    private void deployWith(ApiClient api, DeployListener listener) {
        Deployer.inServer(api, project, listener)
                .deploy(TemplateInstance.request(api, project, catalog.find("wiki"), "team"));
    }

    private void offer(String text) {
        catalog.add(Template.parse("wiki", text));
    }

    private void deployWithVolume() {
        deploy(REQUEST);
        eventually(() -> assertThat(admin.find(claim)).isPresent());
    }

    private void deploy(Map<String, String> request) {
        assertThat(owner.post(base + "/deploy", request).expect(200).text()).contains("\"type\":\"result\"");
    }

    /** Returns the error of a deploy, which its plan must also report. */
    private String refusal() {
        String message = owner.post(base + "/plan", REQUEST).expect(400).at("/message");
        String output = owner.post(base + "/deploy", REQUEST).text();
        assertThat(output).contains(message).doesNotContain("\"type\":\"result\"");
        return output;
    }

    private void delete(String... applications) {
        for (String application : applications) {
            owner.perform(project, "delete-application", Map.of("name", application));
        }
    }

    private void deleteClaim() {
        admin.delete(claim);
        eventually(() -> assertThat(admin.find(claim)).isEmpty());
    }

    private void patch(String path, String json) {
        admin.mergePatch(path, Json.treeOrMissing(json.replace('\'', '"').getBytes(UTF_8)));
    }
}
