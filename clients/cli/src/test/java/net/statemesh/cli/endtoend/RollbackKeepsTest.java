// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import net.statemesh.api.Annotations;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import org.junit.jupiter.api.Test;

/** What a rollback and an outdated manifest leave in place. */
class RollbackKeepsTest extends EndToEndFixture {
    private static final String GUARD = "allowFrom=192.0.2.0/24";
    private static final String SCHEDULE = "nightly: 0 3 * * * report";
    private static final String MANIFEST = """
            apiVersion: statemesh.net/v1alpha1
            kind: Application
            metadata: {name: %s}
            spec:
              containers: [{name: web, image: "%s", ports: [{port: 8080}]}]
              entrypoints: [{port: 8080}]
            """;

    @Test
    void aRollbackReturnsTheCodeAndKeepsTheGuardAndTheSchedule() {
        succeed("deploy", "shop", "--image", "ok:1", "--port", "8080", "-e", "EDITION=one");
        awaitServing("shop", 1);
        ApplicationSpec first = stored("shop");
        succeed("deploy", "shop", "--image", "ok:2", "-e", "EDITION=two", "--rule", GUARD, "--schedule", SCHEDULE);
        ApplicationSpec second = stored("shop");

        assertThat(succeed("rollback", "shop").err()).contains("the current guards, schedules and volumes stay");

        assertThat(stored("shop"))
                .isEqualTo(second.toBuilder().containers(first.containers()).build());
    }

    @Test
    void anAutomaticRollbackKeepsTheGuardTheLabelsAndTheCommits() throws IOException {
        String metadata = "blog, labels: {team: red}, annotations: {" + Annotations.SOURCES + ": '[]'}";
        succeed("deploy", "-f", file(MANIFEST.formatted(metadata, "ok:1")));
        awaitServing("blog", 1);

        Run failed = run("deploy", "blog", "--image", "crash:1", "--rule", GUARD);

        assertThat(failed.err()).contains("'blog' was rolled back");
        awaitServing("blog", 3);
        assertThat(stored("blog").containers().getFirst().image()).isEqualTo("ok:1");
        assertThat(stored("blog").entrypoints().getFirst().rules().allowFrom()).hasSize(1);
        assertThat(metadata("blog").at("/labels/team").asText()).isEqualTo("red");
        succeed("deploy", "-f", file(MANIFEST.formatted("blog", "ok:1")), "--remove-guards");
        assertThat(metadata("blog").path("annotations").has(Annotations.SOURCES))
                .isTrue();
    }

    @Test
    void aManifestRemovesAGuardOnlyOnRequest() throws IOException {
        String manifest = file(MANIFEST.formatted("wiki", "ok:1"));
        succeed("deploy", "-f", manifest);
        succeed("deploy", "wiki", "--rule", GUARD);
        ApplicationSpec guarded = stored("wiki");

        assertThat(run("deploy", "-f", manifest).err()).contains("SM-ROLLOUT-021", "--remove-guards");
        assertThat(stored("wiki")).isEqualTo(guarded);

        assertThat(succeed("deploy", "-f", manifest, "--remove-guards").err()).contains("removes a guard of /");
        assertThat(stored("wiki").entrypoints().getFirst().rules()).isNull();
    }

    @Test
    void namingTheRuleIsSuchARequest() {
        succeed("deploy", "notes", "--image", "ok:1", "--port", "8080", "--rule", GUARD);
        succeed("deploy", "notes", "--rule", "allowFrom=");
        assertThat(stored("notes").entrypoints().getFirst().rules()).isNull();
    }

    private void awaitServing(String name, int release) {
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(
                        () -> assertThat(run("apps", "releases", name).out()).containsPattern(release + " +Serving"));
    }

    private static JsonNode metadata(String name) {
        try (ApiClient api = api()) {
            return api.get(ApiPaths.application("default", name)).path("metadata");
        }
    }
}
