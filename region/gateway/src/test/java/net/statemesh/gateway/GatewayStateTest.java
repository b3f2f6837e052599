// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GatewayStateTest {
    @TempDir
    Path folder;

    @Test
    void format1Opens() throws IOException {
        Files.writeString(folder.resolve("state.json"), """
                {"format": 1, "peers": [], "registry": [{"name": "b", "region": "europe", "live": true, "ranges": ["10.132.0.0/14"]}],
                 "offers": {"b": {"zone": "b", "projects": [], "failover": [], "edge": {"serving": true, "routers": [], "nameServers": [], "proofs": []}}},
                 "ports": {"next": 1, "assigned": {"24000": {"host": "web", "target": {"address": "10.132.4.2", "port": 80}}}}}
                """);
        GatewayState state = GatewayState.read(folder);
        state.store(folder);

        assertThat(state.offers()).containsOnlyKeys("b");
        assertThat(state.ports().assigned()).containsOnlyKeys(24_000);
        assertThat(GatewayState.read(folder)).isEqualTo(state);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{\"format\": 1}", "{\"format\": 2}"})
    void aDamagedFileAllowsNothing(String content) throws IOException {
        Files.writeString(folder.resolve("state.json"), content);

        assertThat(GatewayState.read(folder).registry()).isEmpty();
    }
}
