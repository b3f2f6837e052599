// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** More settings than the server has memory, as Helm's releases and dashboards are: written, listed and watched. */
@Tag("slow")
class LargeSettingsTest {
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final int COUNT = 60;
    private static final int BYTES = 1_000_000;
    private static final int MANY = 60_000;

    @Test
    void settingsBeyondTheHeapAreStoredListedAndWatched(@TempDir Path folder) throws IOException, InterruptedException {
        try (TestZone zone = TestZone.prepare(folder)) {
            Process server = DurabilityTest.launch(folder, "-Xmx56m");
            try {
                zone.pointAt(DurabilityTest.port(server));
                for (int i = 0; i < COUNT; i++) {
                    String map = "{\"metadata\":{\"name\":\"m" + i + "\",\"labels\":{\"n\":\"" + i % 10
                            + "\"}},\"data\":{\"x\":\"" + "x".repeat(BYTES) + "\"}}";
                    assertThat(zone.post(MAPS, map).code()).isEqualTo(201);
                }
                TestZone.Answer all = zone.get(MAPS);
                assertThat(all.body().path("items")).hasSize(COUNT).allSatisfy(LargeSettingsTest::isWhole);
                assertThat(zone.get(MAPS + "?labelSelector=n%3D3").body().path("items"))
                        .hasSize(COUNT / 10);
                try (TestWatch watch = zone.watch(MAPS)) {
                    for (int i = 0; i < COUNT; i++) {
                        JsonNode event = watch.next();
                        assertThat(event.path("type").asText()).isEqualTo("ADDED");
                        isWhole(event.path("object"));
                    }
                }
            } finally {
                server.destroyForcibly().waitFor();
            }
        }
    }

    /** Who owns which field takes more names than the fields themselves. */
    @Test
    void settingsOfManyNamesAreStoredAndChanged(@TempDir Path folder) {
        StringBuilder data = new StringBuilder();
        for (int i = 0; i < MANY; i++) {
            data.append(i == 0 ? "" : ",").append("\"k").append(i).append("\":\"v\"");
        }
        try (TestZone zone = TestZone.start(folder)) {
            assertThat(zone.post(MAPS, "{\"metadata\":{\"name\":\"many\"},\"data\":{" + data + "}}")
                            .code())
                    .isEqualTo(201);
            assertThat(zone.patch(MAPS + "/many", "application/merge-patch+json", "{\"data\":{\"k7\":\"w\"}}")
                            .code())
                    .isEqualTo(200);
            JsonNode now = zone.get(MAPS + "/many").body().path("data");
            assertThat(now).hasSize(MANY);
            assertThat(now.path("k7").asText()).isEqualTo("w");
        }
    }

    private static void isWhole(JsonNode map) {
        assertThat(map.path("data").path("x").asText()).hasSize(BYTES);
    }
}
