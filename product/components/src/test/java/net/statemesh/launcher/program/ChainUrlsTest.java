// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.join.protocol.ZoneProfile;
import net.statemesh.tower.TowerConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChainUrlsTest {
    private static final String OWN = "https://rpc.example.com";
    private static final List<String> CURRENT = List.of("http://10.32.0.2:8545", "http://10.32.0.3:8545");
    private static final ZoneProfile ZONE = new ZoneProfile(
            "z",
            "10.32.0.0/11",
            "",
            List.of(new ZoneProfile.Control("192.0.2.2", "10.32.0.2")),
            "192.0.2.1:5000",
            CURRENT);

    @Test
    void towerFollowsTheControlMachinesAndKeepsTheOperatorsNode(@TempDir Path settings) throws IOException {
        TowerConfig atStart =
                new TowerConfig(settings, List.of("http://10.32.0.1:8545", OWN), "z", "box", "127.0.0.1:9650");
        Path file = Files.writeString(settings.resolve("tower.json"), atStart.toJson());

        ChainUrls.update(settings, ZONE);

        assertThat(ChainUrls.of(file, atStart)).containsExactly(OWN, CURRENT.getFirst(), CURRENT.getLast());
        assertThat(TowerConfig.read(file).statusListen()).isEqualTo(atStart.statusListen());
        Files.writeString(file, "{");
        assertThat(ChainUrls.of(file, atStart)).isEqualTo(atStart.rpc());
    }

    @Test
    void nodeWithoutATowerGetsNone(@TempDir Path settings) throws IOException {
        Path membership = Files.writeString(settings.resolve("node.json"), "{\"rpc\": []}");

        ChainUrls.update(settings, ZONE);

        assertThat(settings.resolve("tower.json")).doesNotExist();
        assertThat(membership).hasContent("{\"rpc\": []}");
    }
}
