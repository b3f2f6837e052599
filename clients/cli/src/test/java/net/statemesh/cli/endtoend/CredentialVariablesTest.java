// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.endtoend;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import net.statemesh.api.application.EnvVariable;
import net.statemesh.cli.application.Sources;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.DeployToken;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class CredentialVariablesTest extends SourcesFixture {
    @BeforeAll
    static void nameARegistry() {
        useRegistry("127.0.0.1:1");
    }

    @Test
    void credentialsGoIntoASecretAndOtherVariablesDoNot() {
        String[] deploy = ("deploy shop --image ok:1 -o json -e MODE=fast -e PASSKEY_HOST=$(INGRESS_DOMAIN)"
                        + " -e DB_PASSWORD=hush$$1 -e STORE=postgres://shop:hush@db/shop")
                .split(" ", -1);

        Run first = succeed(deploy);

        assertThat(first.out() + first.err() + stored("shop")).doesNotContain("hush");
        List<EnvVariable> variables = stored("shop").containers().getFirst().env();
        assertThat(variables)
                .contains(EnvVariable.of("MODE", "fast"), EnvVariable.of("PASSKEY_HOST", "$(INGRESS_DOMAIN)"));
        assertThat(entry(variables.getLast().secret().name(), "DB_PASSWORD")).isEqualTo("hush$$1");
        assertThat(succeed(deploy).err()).contains("unchanged");
    }

    @Test
    void aPlanHidesCredentialsThatAManifestHasInClearText() throws IOException {
        String manifest = """
                apiVersion: statemesh.net/v1alpha1
                kind: Application
                metadata: {name: blog}
                spec: {containers: [{name: blog, image: "ok:1", env: [{name: API_TOKEN, value: hush-%d}]}]}
                """;
        for (Run run : List.of(
                succeed("deploy", "-f", file(manifest.formatted(1))),
                succeed("deploy", "-f", file(manifest.formatted(2))),
                succeed("deploy", "blog", "-e", "API_TOKEN=hush-3"))) {
            assertThat(run.err()).contains("env[API_TOKEN].value = (hidden)").doesNotContain("hush");
        }
    }

    @Test
    void aDeployTokenIsToldWhoCanStoreACredential() {
        String token = succeed("tokens", "create", "ci", "--app", "wiki").out().strip();

        Run refused = run(
                Map.of(DeployToken.VARIABLE, token), home, "deploy", "wiki", "--image", "ok:1", "-e", "API_KEY=hush");

        assertThat(refused.err()).contains("A Secret has to hold API_KEY").doesNotContain("hush");
        assertThat(run("apps", "info", "wiki").code()).isNotZero();
    }

    @Test
    void aConnectedRepositoryKeepsThemInItsSecret() {
        succeed("git connect notes https://git.example.com/notes --no-build -e MODE=fast -e API_KEY=hush"
                .split(" ", -1));
        try (ApiClient api = api()) {
            JsonNode source = new Sources(api, "default").require("notes");

            assertThat(source.toString()).contains("fast").doesNotContain("hush");
            assertThat(entry(source.at("/spec/settings/envSecret").asText(), "API_KEY"))
                    .isEqualTo("hush");
        }
    }

    @Test
    void aRunOwnsTheSecretWithItsCredentials() {
        String name = succeed("run", "--no-wait", "-e", "MODE=fast", "-e", "PGPASSWORD=hush", "ok:1")
                .out()
                .strip();
        try (ApiClient api = api()) {
            JsonNode run = api.get(ApiPaths.runs("default") + "/" + name);
            String secret = run.at("/spec/env/1/secret/name").asText();

            assertThat(run.toString()).contains("fast").doesNotContain("hush");
            assertThat(entry(secret, "PGPASSWORD")).isEqualTo("hush");
            assertThat(api.get(ApiPaths.secrets("default") + "/" + secret).at("/metadata/ownerReferences/0/uid"))
                    .isEqualTo(run.at("/metadata/uid"));
        }
    }

    private static String entry(String secret, String key) {
        try (ApiClient api = api()) {
            JsonNode data = api.get(ApiPaths.secrets("default") + "/" + secret).path("data");
            return new String(Base64.getDecoder().decode(data.path(key).asText()), UTF_8);
        }
    }
}
