// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import net.statemesh.machine.FreePorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Somebody who is not root and starts a zone with {@code sudo}, which tells the command who he is. */
@Tag("acceptance")
class OrdinaryUserTest {
    /** Of the user nobody, whom every machine has. */
    private static final int NUMBER = 65_534;

    private static final String USER = "unix:uid";

    @Test
    void zoneIsOfWhoTypedSudo() throws IOException {
        try (EmbeddedZone zone = new EmbeddedZone()) {
            Files.setAttribute(zone.home(), USER, NUMBER);
            up(zone);

            for (String his : List.of("", "kubeconfig", "ca.crt", "zone.json", "../.statemesh/config.json")) {
                assertThat(Files.getAttribute(zone.folder().resolve(his), USER))
                        .as("owner of '%s'", his)
                        .isEqualTo(NUMBER);
            }
            assertThat(Files.getAttribute(zone.folder().resolve("pki"), USER)).isEqualTo(0);
            assertThat(asHim(zone, "kubectl", "get", "nodes", "-o", "name")).contains("node-1");
            assertThat(asHim(zone, "cat", "logs/agent-node-1.log")).isNotEmpty();
        }
    }

    private static void up(EmbeddedZone zone) {
        zone.admin()
                .shell()
                .with("SUDO_UID", Integer.toString(NUMBER))
                .run(
                        Shell.statemesh(),
                        "up",
                        "--detach",
                        "--bare",
                        "--nodes=1",
                        "--https-port=" + zone.httpsPort(),
                        "--http-port=" + FreePorts.one())
                .succeeded();
    }

    private static String asHim(EmbeddedZone zone, String... command) {
        String line = "cd \"$STATEMESH_DATA\" && exec setpriv --reuid=%d --clear-groups %s"
                .formatted(NUMBER, String.join(" ", command));
        return zone.admin().shell().run("sh", "-c", line).succeeded();
    }
}
