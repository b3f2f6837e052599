// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machines.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.vm.RunnerPod;
import net.statemesh.api.vm.VmImage;
import net.statemesh.api.vm.VmSpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DisksTest {
    private final byte[] image =
            ByteBuffer.allocate(4096).putShort(510, (short) 0x55aa).array();

    private PodFiles files;
    private HttpServer server;

    @BeforeEach
    void start(@TempDir Path root) throws IOException {
        files = GuestProcess.podFiles(root);
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/moved", exchange -> {
            exchange.getResponseHeaders().add("Location", "/image");
            exchange.sendResponseHeaders(302, -1);
        });
        Map.of("/image", 4096L, "/cut", 8192L, "/huge", 1L << 40)
                .forEach((path, length) -> server.createContext(path, exchange -> {
                    exchange.sendResponseHeaders(200, length);
                    try (OutputStream body = exchange.getResponseBody()) {
                        body.write(image);
                        body.flush();
                    }
                }));
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @ParameterizedTest
    @CsvSource({"/missing, HTTP 404", "/cut, cannot be downloaded", "/huge, limit of 10Gi", "/image, was expected"})
    void failedImportLeavesTheVolumeEmpty(String path, String cause) {
        assertThatThrownBy(disks(path, "sha256:" + "0".repeat(64))::prepare)
                .isInstanceOf(StateMeshException.class)
                .hasMessageContaining(cause);
        assertThat(files.volume("root")).isEmptyDirectory();
    }

    @Test
    void existingDiskIsNeitherReplacedNorShrunk() throws Exception {
        Files.writeString(files.disk("root"), "data");
        Files.writeString(files.at(RunnerPod.SIZES + "/root"), "1");
        Disks disks = disks("/image", null);

        disks.prepare();

        assertThat(files.disk("root")).hasContent("data");
        assertThat(disks.growth("root")).isEmpty();
    }

    @Test
    @Tag("acceptance")
    void importDiscardsAnInterruptedOne() throws Exception {
        Files.writeString(files.volume("root").resolve("disk.img.partial"), "x".repeat(1 << 20));

        disks("/moved", null).prepare();

        assertThat(Arrays.mismatch(Files.readAllBytes(files.disk("root")), Arrays.copyOf(image, 64 << 20)))
                .isEqualTo(-1);
        assertThat(files.at(RunnerPod.IMAGE)).doesNotExist();
    }

    private Disks disks(String path, String checksum) {
        VmImage source = new VmImage("http://127.0.0.1:" + server.getAddress().getPort() + path, checksum, null);
        return new Disks(GuestProcess.config(source, VmSpec.Firmware.BIOS), files, _ -> {});
    }
}
