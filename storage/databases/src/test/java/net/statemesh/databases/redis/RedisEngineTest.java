// SPDX-License-Identifier: Apache-2.0
package net.statemesh.databases.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.databases.declaration.Declaration;
import net.statemesh.databases.declaration.Declaration.Login;
import net.statemesh.databases.declaration.Status;
import net.statemesh.databases.engine.Capacity;
import net.statemesh.databases.engine.Pod;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the distribution's Redis. */
class RedisEngineTest {
    private static final Login OLD = new Login("app_a", "old-password");
    private static final Login NEW = new Login("app_b", "new-password");

    private Pod pod;
    private RedisEngine engine;
    private long freeBytes = 900 << 20;

    @BeforeEach
    void create(@TempDir Path data, @TempDir Path run) throws IOException {
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            pod = new Pod(data, run, (InetSocketAddress) free.getLocalSocketAddress(), 8 << 20);
        }
        engine = new RedisEngine(
                pod,
                Files.createSymbolicLink(run.resolve("redis-server"), Path.of("/usr/bin/redis-check-rdb")),
                _ -> new Capacity(1L << 30, freeBytes));
    }

    @AfterEach
    void stop() {
        engine.close();
    }

    @Test
    void acknowledgedWriteSurvivesAKill() throws Exception {
        declare(OLD);
        try (RedisConnection client = connect("app_a old-password")) {
            assertThat(client.send("INCRBY visits 41")).isEqualTo(":41");
        }
        ProcessHandle server = ProcessHandle.current()
                .children()
                .filter(child -> child.info().command().orElse("").contains("redis"))
                .findFirst()
                .orElseThrow();
        server.destroyForcibly();
        engine.close();
        assertThat(engine.status().phase()).isEqualTo(Status.Phase.STARTING);
        Path leftover = Files.createFile(pod.data().resolve("temp-rewriteaof-7.aof"));

        declare(OLD);

        assertThat(engine.status().phase()).isEqualTo(Status.Phase.READY);
        assertThat(leftover).doesNotExist();
        try (RedisConnection client = connect("old-password")) {
            assertThat(client.send("INCR visits")).isEqualTo(":42");
        }
    }

    @Test
    void rotationEndsOnlyTheSessionsThatMayHaveTheOldPassword() throws Exception {
        declare(OLD);
        try (RedisConnection old = connect("app_a old-password");
                RedisConnection nameless = connect("old-password")) {
            declare(OLD, NEW);
            assertThat(List.of(old.send("PING"), nameless.send("PING"))).containsOnly("+PONG");
            try (RedisConnection moved = connect("app_b new-password")) {
                declare(NEW);
                assertThat(pod.run().resolve("password")).hasContent("new-password");
                assertThat(moved.send("PUBLISH news hello")).isEqualTo(":0");
                assertThat(moved.send("AUTH app_a old-password")).startsWith("-WRONGPASS");
                assertThat(moved.send("AUTH old-password")).startsWith("-WRONGPASS");
                assertThat(moved.send("AUTH new-password")).isEqualTo("+OK");
            }
            assertThatThrownBy(() -> old.send("PING")).isInstanceOf(IOException.class);
            assertThatThrownBy(() -> nameless.send("PING")).isInstanceOf(IOException.class);
        }
    }

    @Test
    void clientNeedsAPasswordAndCannotReconfigureTheServer() throws Exception {
        declare(OLD);
        try (RedisConnection client = new RedisConnection(pod.address())) {
            assertThat(client.send("DBSIZE")).startsWith("-NOAUTH");
            client.require("AUTH old-password");
            assertThat(client.send("CLIENT SETNAME shop")).isEqualTo("+OK");
            assertThat(client.send("CONFIG SET appendonly no")).startsWith("-NOPERM");
            assertThat(client.send("ACL SETUSER default nopass")).startsWith("-NOPERM");
        }
    }

    @Test
    void fullMemoryRefusesWritesAndKeepsTheKeys() throws Exception {
        declare(OLD);
        try (RedisConnection client = connect("old-password")) {
            client.require("SETRANGE large 5000000 x");
            assertThat(client.send("SET more x")).startsWith("-OOM");
            assertThat(client.send("STRLEN large")).isEqualTo(":5000001");
        }
    }

    @Test
    void nearlyFullVolumeWarnsUntilItHasSpaceAgain() throws Exception {
        declare(OLD);
        freeBytes = 8 << 20;
        assertThat(engine.status().warnings())
                .extracting(Status.Warning::problem)
                .containsExactly(Status.Problem.DISK_FULL);

        freeBytes = 64 << 20;
        assertThat(engine.status().warnings()).isEmpty();
    }

    @Test
    void damagedFileIsReportedInsteadOfServedEmpty() throws IOException {
        Files.writeString(pod.data().resolve("appendonly.aof"), "damaged\r\n");

        assertThatThrownBy(() -> declare(OLD)).hasMessageContaining("Redis exited with code 1");
        assertThat(engine.status().phase()).isEqualTo(Status.Phase.STARTING);
    }

    @Test
    void databaseThatHasRunStartsOnlyWithItsData() throws Exception {
        Declaration initialized = new Declaration("2", List.of(OLD), 0, null, null, null, true);
        assertThatThrownBy(() -> engine.reconcile(initialized)).hasMessageContaining("no Redis data");
        declare(OLD);
        engine.close();

        engine.reconcile(initialized);

        assertThat(engine.status().phase()).isEqualTo(Status.Phase.READY);
    }

    private void declare(Login... logins) throws IOException, InterruptedException {
        engine.reconcile(new Declaration("1", List.of(logins), 0, null, null, null, false));
    }

    private RedisConnection connect(String credentials) throws IOException {
        RedisConnection client = new RedisConnection(pod.address());
        client.require("AUTH " + credentials);
        return client;
    }
}
