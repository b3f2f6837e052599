// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import net.statemesh.cluster.Sha256;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.images.Digest;
import net.statemesh.images.RegistryReplica;
import net.statemesh.images.RegistryStorage;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.pki.MutualTls;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.machine.HttpCall;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class ImageReplicationTest {
    private static final Subject MASTER = new Subject("master", "masters");
    private static final String TAG = "shop/web/_manifests/tags/latest/current/link";

    @TempDir
    static Path keys;

    @TempDir
    Path there;

    @TempDir
    Path here;

    private ImageReplication local;
    private ReplicaServer server;
    private String peer;

    @BeforeEach
    void start() throws IOException {
        new ZonePki(
                        new ZoneFolder(keys),
                        "z",
                        "example.test",
                        "https://127.0.0.1",
                        Clock.systemUTC(),
                        new SecureRandom())
                .ensure(List.of(
                        new ZoneIdentity("master", MASTER, Usage.CLIENT_AND_SERVER, List.of(), List.of("127.0.0.1")),
                        new ZoneIdentity(
                                "node",
                                new Subject("system:node:a", "system:nodes"),
                                Usage.CLIENT,
                                List.of(),
                                List.of())));
        local = replication(here, "master");
        server = new ReplicaServer(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                MutualTls.of(new ZoneFolder(keys), "master"),
                MASTER,
                replication(there, "master"));
        peer = "127.0.0.1:" + server.port();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void laterPushOfATagWins() throws IOException {
        RegistryReplica.Link own = push(here, TAG, "two", 2_000);
        push(there, TAG, "one", 1_000);
        local.pull(peer);
        assertThat(local.index().links()).containsExactly(own);

        RegistryReplica.Link later = push(there, TAG, "three", 3_000);
        local.pull(peer);
        assertThat(local.index().links()).containsExactly(later);
        assertThat(local.blob(later.digest())).hasContent("three");
    }

    @Test
    void projectsWaitForSpaceWhileTheZonesImagesAreCopied() throws IOException {
        AtomicLong spareBytes = new AtomicLong(5);
        ImageReplication tight =
                new ImageReplication(here, MutualTls.of(new ZoneFolder(keys), "master"), spareBytes::get);
        push(there, "shop/web/_layers/sha256/" + Sha256.of("a large layer") + "/link", "a large layer", 1_000);
        push(there, TAG, "one", 1_000);
        RegistryReplica.Link own = push(there, TAG.replace("shop/web", "statemesh/pause"), "the pause image", 1_000);

        assertThatThrownBy(() -> tight.pull(peer)).hasMessageContaining("paused for the projects [shop]");
        assertThat(tight.index().links()).containsExactly(own);

        spareBytes.set(100);
        tight.pull(peer);
        assertThat(tight.index().links()).hasSize(3);
    }

    @Test
    void collectedImageIsNotCopiedAgain() throws IOException {
        push(there, TAG, "one", 1_000);
        local.pull(peer);
        new RegistryStorage(here).removeProject("shop");

        local.pull(peer);

        assertThat(local.index().links()).isEmpty();
    }

    @Test
    void projectThatWasRecreatedDuringADowntimeInheritsNothing() throws IOException {
        push(here, TAG, "one", 1_000);
        push(there, TAG, "one", 1_000);
        ImageReplication restarted = new ImageReplication(here, MutualTls.of(new ZoneFolder(keys), "master"));

        restarted.follow(Map.of("shop", "second-uid"));
        restarted.pull(peer);

        assertThat(restarted.index().links()).isEmpty();
    }

    @Test
    void damagedBlobIsRejectedAndOthersAreCopied() throws IOException {
        Files.writeString(
                new RegistryReplica(there).blob(push(there, TAG, "one", 1_000).digest()), "damaged");
        RegistryReplica.Link intact = push(there, TAG.replace("web", "worker"), "two", 1_000);

        assertThatThrownBy(() -> local.pull(peer)).hasMessageContaining("does not match its digest");
        assertThat(local.index().links()).containsExactly(intact);
    }

    @Test
    void nodeCannotReadAndLinkCannotLeaveTheRegistry() {
        assertThatThrownBy(() -> replication(here, "node").pull(peer)).hasMessageContaining("code: 403");
        assertThatThrownBy(() -> push(here, "../" + TAG, "one", 1)).hasMessageContaining("is not a link");
    }

    @Test
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void serverClosesWhileAPeerDoesNotRead() throws IOException {
        Digest digest = push(there, TAG, "one", 1_000).digest();
        try (RandomAccessFile blob =
                new RandomAccessFile(new RegistryReplica(there).blob(digest).toFile(), "rw")) {
            blob.setLength(1 << 30);
        }
        try (HttpCall call = new HttpCall(URI.create("https://" + peer + ReplicaServer.BLOBS + digest), 0, 0)) {
            InputStream body = call.tls(
                            MutualTls.of(new ZoneFolder(keys), "master").getSocketFactory())
                    .body(Long.MAX_VALUE);

            server.close();

            assertThatThrownBy(() -> body.transferTo(OutputStream.nullOutputStream()))
                    .isInstanceOf(IOException.class);
        }
    }

    private static ImageReplication replication(Path root, String identity) throws IOException {
        ImageReplication replication = new ImageReplication(root, MutualTls.of(new ZoneFolder(keys), identity));
        replication.follow(Map.of("shop", "first-uid"));
        return replication;
    }

    private static RegistryReplica.Link push(Path root, String path, String content, long atMillis) throws IOException {
        RegistryReplica.Link link =
                new RegistryReplica.Link(path, new Digest("sha256:" + Sha256.of(content)), atMillis);
        new RegistryReplica(root).add(link, _ -> new ByteArrayInputStream(content.getBytes(StandardCharsets.UTF_8)));
        return link;
    }
}
