// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cluster.upstream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import net.statemesh.cluster.Sha256;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UpstreamInstallerTest {
    @TempDir
    Path root;

    private HttpServer server;
    private final AtomicInteger requests = new AtomicInteger();

    @BeforeEach
    void startServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.start();
    }

    @AfterEach
    void stopServer() {
        server.stop(0);
    }

    @Test
    void downloadsOnceAndRepairsADamagedFile() throws IOException {
        UpstreamInstaller installer = installer(kubelet("release", 0));
        Path kubelet = install(installer).resolve("kubelet");
        install(installer);
        assertThat(requests).hasValue(1);

        Files.writeString(kubelet, "damaged");
        install(installer);
        assertThat(kubelet).hasContent("release").isExecutable();
    }

    @Test
    void changedDownloadLeavesNoFile() throws IOException {
        assertThatThrownBy(() -> install(installer(kubelet("login page of a proxy", 0))))
                .hasMessageContaining("wrong checksum");
        try (Stream<Path> files = Files.walk(root)) {
            assertThat(files.filter(Files::isRegularFile)).isEmpty();
        }
    }

    @Test
    void truncatedDownloadsAreRetriedUpToTheLimit() throws IOException {
        UpstreamInstaller installer = installer(kubelet("release", 4));

        assertThatThrownBy(() -> install(installer)).hasMessageContaining("could not be downloaded in 3 attempts");
        assertThat(install(installer).resolve("kubelet")).hasContent("release");
    }

    @Test
    void downloadedFolderHasOnlyTheNamedProgramsAndServesAsASource() throws IOException {
        Path archive = root.resolve("etcd.tar.gz");
        try (TarArchiveOutputStream tar =
                new TarArchiveOutputStream(new GZIPOutputStream(Files.newOutputStream(archive)))) {
            for (String name : List.of("etcd-v3/README.md", "etcd-v3/etcd")) {
                TarArchiveEntry entry = new TarArchiveEntry(name);
                entry.setSize(name.length());
                tar.putArchiveEntry(entry);
                tar.write(name.getBytes(StandardCharsets.UTF_8));
                tar.closeArchiveEntry();
            }
        }
        installer(new Artifact(
                        serve("/etcd.tar.gz", Files.readAllBytes(archive), 0), Sha256.of(archive), List.of("etcd")))
                .downloadAll();
        Path downloaded = root.resolve("installed");

        assertThat(downloaded.toFile().list()).containsExactlyInAnyOrder("etcd", "SHA256SUMS");
        assertThat(installer().install(List.of("etcd"), Optional.of(downloaded)).resolve("etcd"))
                .hasContent("etcd-v3/etcd");
    }

    @Test
    void namedFolderPrecedesTheCompanionPackageWhichPrecedesDownloads() throws IOException {
        UpstreamInstaller installer = installer(kubelet("release", 0));
        folder("companion", Sha256.of("companion") + "  kubelet\n");
        Path named = folder("my files", "\uFEFF" + Sha256.of("my files").toUpperCase(Locale.ROOT) + " *./kubelet\r\n");

        Path first = install(installer);
        assertThat(installer.install(List.of("kubelet"), Optional.of(named)).resolve("kubelet"))
                .hasContent("my files");
        assertThat(first.resolve("kubelet")).hasContent("companion");
        assertThat(requests).hasValue(0);
    }

    @Test
    void folderNeedsTheProgramAndItsChecksum() throws IOException {
        Map.of(
                        root.resolve("absent"),
                        "does not contain kubelet",
                        folder("unlisted", ""),
                        "no checksum for kubelet",
                        folder("changed", Sha256.of("other") + "  kubelet"),
                        "wrong checksum")
                .forEach((source, message) -> assertThatThrownBy(
                                () -> installer().install(List.of("kubelet"), Optional.of(source)))
                        .hasMessageContaining(message));
    }

    private Path folder(String name, String checksums) throws IOException {
        Path folder = Files.createDirectory(root.resolve(name));
        Files.writeString(folder.resolve("kubelet"), name);
        Files.writeString(folder.resolve("SHA256SUMS"), checksums);
        return folder;
    }

    private static Path install(UpstreamInstaller installer) throws IOException {
        return installer.install(List.of("kubelet"), Optional.empty());
    }

    private UpstreamInstaller installer(Artifact... pinned) {
        return new UpstreamInstaller(root.resolve("installed"), _ -> {}, List.of(pinned), root.resolve("companion"));
    }

    private Artifact kubelet(String served, int truncatedResponses) {
        return new Artifact(
                serve("/kubelet", served.getBytes(StandardCharsets.UTF_8), truncatedResponses),
                Sha256.of("release"),
                List.of("kubelet"));
    }

    private URI serve(String path, byte[] content, int truncatedResponses) {
        server.createContext(path, exchange -> {
            int length = requests.incrementAndGet() <= truncatedResponses ? 1 : content.length;
            exchange.sendResponseHeaders(200, content.length);
            try (OutputStream body = exchange.getResponseBody()) {
                body.write(content, 0, length);
                body.flush();
            }
        });
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + path);
    }
}
