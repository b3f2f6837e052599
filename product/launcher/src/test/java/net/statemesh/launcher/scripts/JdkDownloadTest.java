// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import net.statemesh.machine.SystemProgram;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the download in {@code scripts/jdk.sh} against a mirror on loopback. */
class JdkDownloadTest {
    private Checkout checkout;
    private HttpServer mirror;

    @BeforeEach
    void startMirror(@TempDir Path folder) throws IOException {
        checkout = new Checkout(folder);
        mirror = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        mirror.start();
        checkout.variables.put(
                "STATEMESH_JDK_MIRROR",
                "http://127.0.0.1:" + mirror.getAddress().getPort() + "/mirror/");
    }

    @AfterEach
    void stopMirror() {
        mirror.stop(0);
    }

    @Test
    void archiveWithTheExpectedChecksumIsUnpackedIntoTheCheckout() throws Exception {
        checkout.variables.put("STATEMESH_JDK_SHA256", serve("25.0.4"));

        SystemProgram.Result result =
                checkout.runWith("jdk.sh", "download_jdk; take_jdk $root/.build/jdk; $JAVA_HOME/bin/javac");

        assertThat(result.exitCode()).as(result.output()).isZero();
        assertThat(result.output()).endsWith("the downloaded compiler\n");
    }

    @Test
    void archiveThatDiffersFromThePinnedBuildIsRefusedAndLeavesNothing() throws Exception {
        String checksum = serve("25.0.4");

        assertRefused("has the SHA-256 checksum " + checksum + " instead of");
    }

    @Test
    void archiveOfAnOlderJdkIsRefused() throws Exception {
        checkout.variables.put("STATEMESH_JDK_SHA256", serve("21.0.2"));

        assertRefused("does not contain a JDK 25");
    }

    @Test
    void mirrorWithoutTheArchiveGetsAdvice() throws Exception {
        assertRefused("Set STATEMESH_JDK_MIRROR to a server that has the file jdk-25");
    }

    private void assertRefused(String message) throws IOException, InterruptedException {
        SystemProgram.Result result = checkout.runWith("jdk.sh", "download_jdk");

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.output()).contains(message);
        assertThat(checkout.root.resolve(".build")).isEmptyDirectory();
    }

    /** Serves an archive with the layout of a JDK of that version, and returns its checksum. */
    private String serve(String version) throws Exception {
        checkout.program("jdk-" + version + "/bin/javac", "echo the downloaded compiler");
        Files.writeString(checkout.root.resolve("jdk-" + version + "/release"), "JAVA_VERSION=\"" + version + "\"\n");
        assertThat(checkout.run("tar -czf archive jdk-" + version).exitCode()).isZero();
        byte[] archive = Files.readAllBytes(checkout.root.resolve("archive"));
        mirror.createContext("/mirror/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, archive.length);
                exchange.getResponseBody().write(archive);
            }
        });
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(archive));
    }
}
