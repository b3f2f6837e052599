// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import net.statemesh.cli.application.RegistryLogin;
import net.statemesh.cli.application.Statuses;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.console.TestBrowser;
import net.statemesh.console.TestConsole;
import org.junit.jupiter.api.Test;

class PrivateRegistryTest {
    private final TestConsole console = TestConsole.reset();

    @Test
    void loginBecomesOnePullSecretThatGoesWithItsApplication() {
        String user = console.name("owner");
        TestBrowser owner = console.signedIn(user);
        String project = console.project(user);
        String base = "/api/projects/" + project;
        ApiClient api = console.administrator();
        Map<String, Object> request = Map.of(
                "name",
                "api",
                "image",
                "registry.example/api:1",
                "replicas",
                0,
                "registry",
                Map.of("server", "https://registry.example/", "username", "ada", "password", "a:b"));

        owner.post(base + "/plan", request).expect(200);
        assertThat(api.list(ApiPaths.secrets(project))).isEmpty();

        owner.post(base + "/deploy", request).expect(200);
        owner.post(base + "/deploy", request).expect(200);
        List<String> names =
                Statuses.spec(api.get(ApiPaths.application(project, "api"))).imagePullSecrets();
        assertThat(RegistryLogin.read(api, project, names))
                .containsExactly(new RegistryLogin("registry.example", "ada", "a:b"));
        assertThat(api.list(ApiPaths.secrets(project)))
                .map(secret -> secret.path("type").asText())
                .containsExactly("kubernetes.io/dockerconfigjson");

        owner.perform(project, "delete-application", Map.of("name", "api"));
        assertThat(api.list(ApiPaths.secrets(project))).isEmpty();
    }
}
