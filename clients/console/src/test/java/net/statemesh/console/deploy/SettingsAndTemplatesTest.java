// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import net.statemesh.api.application.EnvVariable;
import net.statemesh.api.volume.BackupAccess;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.template.Template;
import net.statemesh.cli.template.TemplateCatalog;
import net.statemesh.cli.template.TemplateInstance;
import net.statemesh.console.TestBrowser;
import net.statemesh.console.TestConsole;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SettingsAndTemplatesTest {
    private static final String NOTES = """
            x-template: {title: Notes, description: Takes notes., secrets: [API_KEY]}
            services:
              ${INSTANCE}:
                image: notes:1
                scale: 0
                environment:
                  PLAIN_NAME: ${API_KEY}
            """;

    private final TestConsole console = TestConsole.reset();
    private final ApiClient admin = console.administrator();
    private final String name = console.name("owner");
    private final TestBrowser owner = console.signedIn(name);
    private final String project = console.project(name);
    private final String base = "/api/projects/" + project;

    @Test
    @Tag("slow")
    void instancesHaveTheirOwnSecretsAndKeepThem() {
        TemplateCatalog catalog = new TemplateCatalog(admin);
        catalog.add(Template.parse("notes", NOTES));
        assertThat(owner.get(base + "/templates").expect(200).json().findValuesAsText("name"))
                .contains("ghost", "notes");
        Map<String, String> first = Map.of("template", "notes", "name", "first");
        owner.post(base + "/plan", first).expect(200);
        assertThatThrownBy(() -> secrets("first")).hasMessageContaining("No template has been deployed");

        String output = deploy(first);
        deploy(Map.of("template", "notes", "name", "second"));
        String key = secrets("first").get("API_KEY");
        assertThat(key).matches("[0-9a-f]{48}").isNotEqualTo(secrets("second").get("API_KEY"));
        assertThat(output + spec("first")).doesNotContain(key);
        assertThat(owner.post(base + "/plan", first).at("/applications/0/change"))
                .isEqualTo("unchanged");

        owner.perform(project, "delete-application", Map.of("name", "first"));
        deploy(first);
        assertThat(secrets("first")).containsEntry("API_KEY", key);
        assertThat(owner.post(base + "/plan", Map.of("template", "ghost", "name", "first"))
                        .expect(400)
                        .at("/message"))
                .contains("template 'notes'");
        owner.post(base + "/plan", Map.of("template", "notes", "name", "a: b")).expect(400);
        owner.delete("/api/k8s/api/v1/namespaces/statemesh-system/configmaps/templates")
                .expect(403);

        catalog.remove("notes");
        owner.post(base + "/plan", first).expect(404);
    }

    @Test
    void deployingAgainNeitherAddsASecretNorChangesAnImage() {
        TemplateCatalog catalog = new TemplateCatalog(admin);
        catalog.add(Template.parse("diary", NOTES));
        Map<String, String> request = Map.of("template", "diary", "name", "diary");
        deploy(request);
        deploy(Map.of("name", "diary", "image", "notes:2"));
        JsonNode upgraded = spec("diary");

        assertThat(owner.post(base + "/deploy", request).text()).contains("runs notes:2, but the template has notes:1");
        String next = NOTES.replace("notes:1", "notes:2").replace("PLAIN_NAME", "OTHER_NAME");
        catalog.add(Template.parse("diary", next.replace("[API_KEY]", "[API_KEY, NEW_KEY]")));
        assertThat(owner.post(base + "/deploy", request).text()).contains("has no value for NEW_KEY");
        assertThat(secrets("diary")).containsOnlyKeys("API_KEY");
        assertThat(spec("diary")).isEqualTo(upgraded);

        catalog.add(Template.parse("diary", next));
        deploy(request);
        assertThat(spec("diary").toString()).contains("OTHER_NAME");
        catalog.remove("diary");
    }

    @Test
    void settingsAreChangedOneAtATime() {
        deploy(Map.of("name", "shop", "image", "shop:1", "replicas", 0, "port", 80));
        deploy(Map.of("name", "shop", "command", List.of("sh", "-c", "echo $$")));
        deploy(Map.of(
                "name",
                "shop",
                "healthCheck",
                Map.of("path", "/up", "port", 80),
                "schedule",
                Map.of("name", "report", "cron", "@yearly", "command", List.of("report"))));
        JsonNode spec = spec("shop");
        assertThat(EnvVariable.unescaped(spec.at("/containers/0/command/2").asText()))
                .isEqualTo("echo $$");
        assertThat(spec.at("/containers/0/readinessProbe/http/path").asText()).isEqualTo("/up");
        assertThat(spec.at("/schedules/0/run/command/0").asText()).isEqualTo("report");
        assertThat(owner.post(
                                base + "/plan",
                                Map.of("name", "shop", "autoscaling", Map.of("maxReplicas", 2, "requestsPerSecond", 5)))
                        .expect(200)
                        .text())
                .contains("autoscaling.maxReplicas = 2");
        owner.post(base + "/plan", Map.of("name", "shop", "autoscaling", Map.of("maxReplicas", 2)))
                .expect(400);
        owner.post(base + "/plan", Map.of("name", "shop", "healthCheck", "/up")).expect(400);

        deploy(Map.of("name", "shop", "command", List.of(), "healthCheck", Map.of(), "unschedule", List.of("report")));
        assertThat(spec("shop").toString()).doesNotContain("command", "Probe", "report");
    }

    @Test
    void backupKeyIsThatOfTheVolumeController() {
        String url = "https://store.example/backups/db";
        assertThat(owner.post(base + "/backup-key", Map.of("url", url)).at("/key"))
                .isEqualTo(BackupAccess.keyOf(url));
        owner.post(base + "/backup-key", Map.of("url", "backups")).expect(400);
    }

    private String deploy(Map<String, ?> request) {
        String output = owner.post(base + "/deploy", request).expect(200).text();
        assertThat(output).contains("\"type\":\"result\"");
        return output;
    }

    private JsonNode spec(String application) {
        return admin.get(ApiPaths.application(project, application)).path("spec");
    }

    private Map<String, String> secrets(String instance) {
        return TemplateInstance.secrets(admin, project, instance);
    }
}
