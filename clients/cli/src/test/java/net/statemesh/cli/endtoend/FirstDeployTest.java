// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import net.statemesh.api.application.EnvVariable;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.DeployToken;
import net.statemesh.cli.deploy.AppSettings;
import net.statemesh.cli.deploy.DeployOptions;
import net.statemesh.cli.deploy.DeployRequest;
import net.statemesh.cli.deploy.Deployer;
import net.statemesh.cli.operation.DeployListener;
import org.junit.jupiter.api.Test;

/** The rival deploy runs inside an edit, which is after the application was found missing and before it is written. */
class FirstDeployTest extends EndToEndFixture {
    @Test
    void aNewApplicationDoesNotOverwriteOneThatAppearedMeanwhile() {
        try (ApiClient api = api()) {
            assertThatThrownBy(() -> deployOvertaken(api, "shop", true)).hasMessageContaining("'shop' is taken");
        }
        assertThat(stored("shop").containers().getFirst().env()).containsExactly(EnvVariable.of("RIVAL", "1"));
    }

    @Test
    void neitherDoesThatOfADeployToken() {
        String token = run("tokens", "create", "ci", "--app", "blog").out().strip();
        try (ApiClient api = new ApiClient(DeployToken.read(token).identity(Instant.now()))) {
            assertThatThrownBy(() -> deployOvertaken(api, "blog", true)).hasMessageContaining("'blog' is taken");
        }
        assertThat(stored("blog").containers().getFirst().env()).containsExactly(EnvVariable.of("RIVAL", "1"));
    }

    @Test
    void anOrdinaryDeployIsAppliedOnTopOfTheOneThatWon() {
        try (ApiClient api = api()) {
            deployOvertaken(api, "wiki", false);
        }
        assertThat(stored("wiki").containers().getFirst().env())
                .containsExactly(EnvVariable.of("RIVAL", "1"), EnvVariable.of("OWN", "1"));
    }

    @Test
    void aLaterManifestRemovesWhatTheFirstOneSet() throws IOException {
        String objects = """
                apiVersion: statemesh.net/v1alpha1
                kind: Application
                metadata: {name: notes}
                spec: {containers: [{name: notes, image: "notes:1"}]%s}
                ---
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: notes}
                data: {kept: a%s}
                """;
        succeed("deploy", "--new", "-f", file(objects.formatted(", scratch: [{path: /tmp, size: 1Gi}]", ", gone: b")));
        assertThat(stored("notes").scratch()).hasSize(1);

        succeed("deploy", "-f", file(objects.formatted("", "")));

        assertThat(stored("notes").scratch()).isEmpty();
        try (ApiClient api = api()) {
            assertThat(api.get("/api/v1/namespaces/default/configmaps/notes").path("data"))
                    .hasToString("{\"kept\":\"a\"}");
        }
    }

    private void deployOvertaken(ApiClient api, String name, boolean onlyNew) {
        AtomicBoolean first = new AtomicBoolean(true);
        AppSettings settings = AppSettings.builder()
                .env(Map.of("OWN", "1"))
                .edit((spec, _) -> {
                    if (first.getAndSet(false)) {
                        succeed("deploy", name, "--image", "ok:1", "-e", "RIVAL=1");
                    }
                    return spec;
                })
                .build();
        Deployer.inServer(api, "default", DeployListener.SILENT)
                .deploy(DeployRequest.image(name, "ok:1", settings)
                        .with(new DeployOptions(onlyNew, false, Duration.ofMinutes(1), Set.of())));
    }
}
