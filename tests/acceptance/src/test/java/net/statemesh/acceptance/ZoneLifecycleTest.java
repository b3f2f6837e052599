// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("acceptance")
class ZoneLifecycleTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @Test
    void zoneComesUpServesGoesDownComesBackAndLeavesNothing() throws IOException {
        try (EmbeddedZone zone = new EmbeddedZone()) {
            JsonNode up = zone.up();
            assertThat(up.path("zone").asText()).isEqualTo("local-1");
            assertThat(up.path("httpsPort").asInt()).isEqualTo(zone.httpsPort());
            assertThat(up.path("nodes")).hasSize(3);
            assertThat(up.path("kubeconfig").asText())
                    .isEqualTo(zone.folder().resolve("kubeconfig").toString());
            assertThat(up.path("example").path("name").asText()).isEqualTo("hello");
            String url = up.path("example").path("url").asText();
            assertServes(zone, url);

            String names = zone.names();
            assertThat(MachineState.of(zone.folder(), names).processes()).isNotEmpty();

            JsonNode again = zone.up();
            assertThat(again).isEqualTo(up);

            assertThat(zone.admin().statemesh("down").exitCode()).isZero();
            MachineState stopped = MachineState.of(zone.folder(), names);
            assertThat(stopped.processes()).isEmpty();
            assertThat(stopped.mounts()).isEmpty();
            assertThat(Files.exists(zone.folder().resolve("zone.json"))).isTrue();

            assertThat(zone.up().path("example").path("url").asText()).isEqualTo(url);
            assertServes(zone, url);

            zone.purge(names);
        }
    }

    @Test
    void purgeFindsEverythingWithADamagedZoneFileAndAfterACrash() throws IOException {
        try (EmbeddedZone zone = new EmbeddedZone()) {
            zone.up("--nodes", "1");
            String names = zone.names();
            zone.killAll();
            Files.writeString(zone.folder().resolve("zone.json"), "{ half a file");

            zone.purge(names);
        }
    }

    @Test
    void twoZonesLiveSideBySide() throws IOException {
        try (EmbeddedZone one = new EmbeddedZone();
                EmbeddedZone other = new EmbeddedZone()) {
            String first = one.up("--nodes", "1").path("example").path("url").asText();
            String second = other.up("--nodes", "1", "--zone", "local-2")
                    .path("example")
                    .path("url")
                    .asText();
            assertThat(one.names()).isNotEqualTo(other.names());
            assertThat(second).contains(".local-2.");
            assertServes(one, first);
            assertServes(other, second);
            one.purge(one.names());
            assertServes(other, second);
        }
    }

    private static void assertServes(EmbeddedZone zone, String url) {
        await().atMost(LIMIT).untilAsserted(() -> {
            Shell.Result answer = zone.curl(url);
            assertThat(answer.exitCode()).as(answer.all()).isZero();
            assertThat(answer.out()).contains("Hello from StateMesh");
        });
    }
}
