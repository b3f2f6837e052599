// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import net.statemesh.api.application.EnvVariable;
import net.statemesh.cli.application.Sources;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.machine.Json;
import org.junit.jupiter.api.Test;

class EarlierValuesTest extends EndToEndFixture {
    private static final String VALUE = "visible-until-now";

    @Test
    void valueThatBecomesASecretIsGoneEverywhereAndARollbackUsesTheSecret() throws IOException {
        succeed("deploy", "shop", "--image", "ok:1", "-e", "LICENCE=" + VALUE);
        try (ApiClient api = api()) {
            String path = ApiPaths.application("default", "shop");
            ObjectNode applied = Json.object();
            applied.withObject("/metadata/annotations")
                    .put(
                            "kubectl.kubernetes.io/last-applied-configuration",
                            Json.object()
                                    .set("spec", api.get(path).path("spec"))
                                    .toString());
            api.mergePatch(path, applied);
            api.create(Sources.path("default"), Json.treeOrMissing("""
                    {"apiVersion": "statemesh.net/v1alpha1", "kind": "Source", "metadata": {"name": "shop"},
                     "spec": {"repository": "https://git.example/shop", "settings": {"env": {"LICENCE": "%s"}}}}
                    """.formatted(VALUE)));

            succeed("deploy", "shop", "--image", "ok:2", "--secret", file(VALUE) + ":LICENCE");

            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                for (String kind : List.of("applications", "releases", "histories", "sources")) {
                    assertThat(api.list("/apis/statemesh.net/v1alpha1/namespaces/default/" + kind)
                                    .toString())
                            .doesNotContain(VALUE);
                }
                assertThat(api.list(ApiPaths.events("default")).toString()).doesNotContain(VALUE);
            });
        }
        List<EnvVariable> secret = stored("shop").containers().getFirst().env();
        succeed("rollback", "shop");
        assertThat(stored("shop").containers().getFirst().image()).isEqualTo("ok:1");
        assertThat(stored("shop").containers().getFirst().env()).isEqualTo(secret);
    }
}
