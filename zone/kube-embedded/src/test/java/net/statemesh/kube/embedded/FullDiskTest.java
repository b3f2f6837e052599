// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.machine.SystemProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a server whose store cannot grow any more, and then can again. */
@Tag("slow")
class FullDiskTest {
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final int OBJECT_BYTES = 200_000;
    private static final int MORE_THAN_FIT = 100;

    /** Makes space for a server that has run out of it. */
    private interface Relief {
        void give(long pid) throws IOException, InterruptedException;
    }

    /** A file size limit makes writes fail without root or namespaces. */
    @Test
    void fullDiskRefusesWritesAndNothingElse(@TempDir Path folder) throws IOException, InterruptedException {
        fillAndRelieve(folder, List.of("prlimit", "--fsize=6000000:"), pid -> {
            SystemProgram.Result raised = SystemProgram.of(
                            List.of("prlimit", "--pid", Long.toString(pid), "--fsize=100000000:"))
                    .run();
            assertThat(raised.exitCode()).as(raised.output()).isZero();
        });
    }

    /** The same with a real ENOSPC, on a tmpfs in a mount namespace of the server's own. */
    @Test
    @Tag("acceptance")
    void fullTmpfsRefusesWritesAndNothingElse(@TempDir Path folder) throws IOException, InterruptedException {
        Path data = Files.createDirectories(folder.resolve("data"));
        String mount =
                "mount -t tmpfs -o size=12m none \"$0\" && head -c 6000000 /dev/zero > \"$0/ballast\" && exec \"$@\"";
        fillAndRelieve(
                folder,
                List.of("unshare", "--mount", "sh", "-c", mount, data.toString()),
                pid -> Files.delete(Path.of("/proc", Long.toString(pid), "root" + data, "ballast")));
    }

    private static void fillAndRelieve(Path folder, List<String> wrapper, Relief relief)
            throws IOException, InterruptedException {
        try (TestZone zone = TestZone.prepare(folder)) {
            Process server = launch(folder, wrapper);
            try {
                String port = server.inputReader(StandardCharsets.UTF_8).readLine();
                assertThat(port)
                        .as("the port of a server started through %s", wrapper)
                        .isNotNull();
                zone.pointAt(Integer.parseInt(port));
                List<String> acknowledged = new ArrayList<>();
                TestZone.Answer last = fill(zone, acknowledged);
                assertThat(last.code()).isEqualTo(507);
                assertThat(last.message()).contains("was not stored", "free disk space and try again");
                assertThat(acknowledged).isNotEmpty();
                assertThat(zone.get(MAPS).body().path("items").findValuesAsText("name"))
                        .containsExactlyInAnyOrderElementsOf(acknowledged);
                assertThat(zone.get("/readyz").code()).isEqualTo(503);
                relief.give(server.pid());
                assertThat(zone.post(MAPS, map("after")).code()).isEqualTo(201);
                assertThat(zone.get("/readyz").code()).isEqualTo(200);
            } finally {
                server.destroyForcibly().waitFor();
            }
        }
    }

    /** Writes until a write is refused; answers the refusal. */
    private static TestZone.Answer fill(TestZone zone, List<String> acknowledged) {
        for (int i = 0; i < MORE_THAN_FIT; i++) {
            TestZone.Answer answer = zone.post(MAPS, map("m" + i));
            if (answer.code() != 201) {
                return answer;
            }
            acknowledged.add("m" + i);
        }
        throw new AssertionError("the disk took " + MORE_THAN_FIT + " objects");
    }

    private static String map(String name) {
        return "{\"metadata\":{\"name\":\"" + name + "\"},\"data\":{\"a\":\"" + "x".repeat(OBJECT_BYTES) + "\"}}";
    }

    private static Process launch(Path folder, List<String> wrapper) throws IOException {
        List<String> command = new ArrayList<>(wrapper);
        command.addAll(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Serve.class.getName(),
                folder.toString(),
                "0"));
        return new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }
}
