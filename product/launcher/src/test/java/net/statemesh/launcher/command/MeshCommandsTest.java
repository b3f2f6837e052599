// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.statemesh.cli.Environment;
import net.statemesh.launcher.Main;
import net.statemesh.mesh.state.MeshFolder;
import net.statemesh.mesh.status.ControlSocket;
import net.statemesh.mesh.status.MeshStatus;
import net.statemesh.mesh.status.PeerStatus;
import net.statemesh.mesh.status.PeerStatus.PathStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MeshCommandsTest {
    private static final PeerStatus PEER = new PeerStatus(
            "office",
            "node",
            "10.32.0.17",
            "10.33.1.0/24",
            "",
            "key",
            PeerStatus.State.RELAYED,
            "A NAT is in the way.",
            List.of(),
            List.of(
                    new PathStatus("", "smesh0", "192.0.2.7:21820", 0, false, false, 0, 1_200),
                    new PathStatus("control-1", "smesh1", "192.0.2.1:21821", 1, true, true, 41_500, 1_440)));

    @TempDir
    Path home;

    @Test
    void commandsSayWhyAPathIsRelayedOrBroken() throws IOException {
        MeshStatus status = new MeshStatus(
                "home",
                "10.32.0.16",
                false,
                "kernel",
                "key",
                false,
                7,
                List.of(),
                List.of("A port is blocked."),
                List.of(PEER));
        try (ControlSocket _ = new ControlSocket(new MeshFolder(folder()), _ -> status)) {
            assertThat(run(2, "status")).contains("is not connected", "1 relayed", "! A port is blocked.");
            assertThat(run(0, "peers"))
                    .containsPattern("relayed +control-1 +41.5 ms +1440")
                    .contains(PEER.reason());
            assertThat(run(0, "peers", "-o", "json")).contains("\"state\" : \"relayed\"");
            assertThat(run(0, "trace", "10.33.1.9"))
                    .contains("office (10.32.0.17) is relayed. A NAT", "no reply", "in use");
            assertThat(run(1, "trace", "ofice")).contains("SM-MESH-005", "'ofice'");
        }
    }

    @Test
    void machineWithoutAMeshSaysSo() {
        assertThat(run(2, "status")).contains("SM-MESH-003", "as root");
    }

    /** It is too long for the address of a Unix socket. */
    private Path folder() {
        return home.resolve("deep".repeat(30));
    }

    private String run(int exitCode, String... words) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        Environment environment =
                new Environment(Map.of(), home, InputStream.nullInputStream(), out, out, false, false, false);
        int actual = Main.command(
                environment,
                Stream.of(List.of("mesh"), List.of(words), List.of("--data", folder().toString()))
                        .flatMap(List::stream)
                        .toArray(String[]::new));
        String text = bytes.toString(StandardCharsets.UTF_8);
        assertThat(actual).as(text).isEqualTo(exitCode);
        return text;
    }
}
