// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files;

import static net.statemesh.files.Samples.assertFails;
import static net.statemesh.files.Samples.noise;
import static net.statemesh.files.Samples.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import net.statemesh.files.config.FilesErrors;
import net.statemesh.files.model.Bytes;
import net.statemesh.files.model.Call;
import net.statemesh.files.model.Errno;
import net.statemesh.files.model.Fact;
import net.statemesh.files.model.Inode;
import net.statemesh.files.model.Message;
import net.statemesh.files.model.Quota;
import net.statemesh.files.model.RangeLock;
import net.statemesh.files.model.Request;
import net.statemesh.files.store.Keys;
import net.statemesh.files.wire.Channel;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Locks, leases and outages, as clients see them. */
class SessionTest {
    @TempDir
    Path folder;

    @AutoClose
    final InProcessService service = new InProcessService();

    private long calls;

    SessionTest() throws IOException {}

    private TestClient connect(String name) throws IOException, InterruptedException {
        return service.connect(folder.resolve(name));
    }

    @Test
    void rangeLocksConflictAcrossClientsAndOutlastARestartOfTheService() throws Exception {
        TestClient.OpenFile one = connect("one").open("file");
        TestClient.OpenFile two = connect("two").open("file");
        one.lock(RangeLock.Mode.EXCLUSIVE, 0, 99, false);
        one.lock(RangeLock.Mode.SHARED, 10, 19, false);
        one.lock(RangeLock.Mode.UNLOCKED, 50, 59, false);
        service.restart();

        two.lock(RangeLock.Mode.SHARED, 10, 19, false);
        two.lock(RangeLock.Mode.EXCLUSIVE, 50, 59, false);
        assertFails(Errno.EAGAIN, () -> two.lock(RangeLock.Mode.SHARED, 10, 20, false));
        assertFails(Errno.EAGAIN, () -> two.lock(RangeLock.Mode.EXCLUSIVE, 19, 19, false));
        assertFails(Errno.EAGAIN, () -> two.lock(RangeLock.Mode.SHARED, 99, 200, false));

        CompletableFuture<byte[]> waiter = CompletableFuture.supplyAsync(() -> {
            two.lock(RangeLock.Mode.EXCLUSIVE, 0, 99, true);
            return two.read();
        });
        one.write(0, text("guarded"));
        one.lock(RangeLock.Mode.UNLOCKED, 0, 99, false);
        assertThat(waiter.get(1, TimeUnit.MINUTES)).isEqualTo(text("guarded"));
    }

    @Test
    void clientThatLostItsLeaseNeverWrites() throws Exception {
        TestClient old = connect("old");
        TestClient.OpenFile locked = old.open("locked");
        TestClient.OpenFile unlocked = old.open("unlocked");
        locked.lock();
        locked.write(0, noise(200_000));
        unlocked.write(0, text("buffered"));
        old.relay.cut();
        CompletableFuture<?> inFlight = CompletableFuture.runAsync(locked::sync);
        service.expireSessions();
        TestClient successor = connect("successor");
        try (TestClient.OpenFile file = successor.open("locked")) {
            file.lock();
            file.write(0, text("successor"));
        }

        old.relay.restore();

        assertThatThrownBy(inFlight::join).hasMessageContaining("EIO");
        assertFails(Errno.EIO, unlocked::close);
        assertFails(Errno.EIO, () -> locked.write(0, text("late")));
        assertFails(Errno.EIO, locked::read);
        assertFails(Errno.EIO, () -> old.mkdir("guarded-by-the-lock"));
        assertFails(Errno.EIO, locked::close);
        assertThat(successor.read("locked")).isEqualTo(text("successor"));
        assertThat(successor.read("unlocked")).isEmpty();

        old.write("locked", Tree.END, text(", then the old client"));
        assertThat(successor.read("locked")).isEqualTo(text("successor, then the old client"));
    }

    @Test
    void appendDuringAPartitionFollowsWhatAnotherClientHasClosed() throws Exception {
        TestClient isolated = connect("isolated");
        isolated.write("log", 0, text("one"));
        TestClient.OpenFile log = isolated.open("log");
        isolated.relay.cut();
        connect("other").write("log", Tree.END, text(" two"));

        Thread appender = Thread.ofPlatform().start(() -> {
            isolated.fs.write(log.inode(), log.handle(), 3, MemorySegment.ofArray(text(" three")), true);
            log.close();
        });
        await().until(() -> appender.getState() == Thread.State.TIMED_WAITING);
        isolated.relay.restore();
        appender.join();

        assertThat(isolated.read("log")).isEqualTo(text("one two three"));
    }

    @Test
    void changeWhoseResponseWasLostIsExecutedOnce() throws Exception {
        TestClient client = connect("one");
        Request mkdir = new Request.Create(Inode.ROOT, Bytes.of("once"), Inode.DIRECTORY, 0, 0, 0, Bytes.EMPTY);
        long inode = client.fs.change(Long.MAX_VALUE, mkdir);
        client.close();
        service.restart();

        assertThat(connect("one").fs.change(Long.MAX_VALUE, mkdir)).isEqualTo(inode);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void lateReportOfOpenFilesDoesNotPurgeADeletedFile(boolean isRepeated) throws Exception {
        Request.Renew beforeOpen = new Request.Renew(List.of());
        try (Channel first = channel();
                Channel second = channel()) {
            long session = call(first, new Request.Attach(0, "reader"))
                    .first(Fact.Lease.class)
                    .session();
            call(first, beforeOpen);
            Bytes name = Bytes.of("file");
            long inode = call(first, new Request.Create(Inode.ROOT, name, Inode.REGULAR, 0, 0, 0, Bytes.EMPTY))
                    .result();
            call(first, new Request.Remove(Inode.ROOT, name, false));
            service.passTime();
            service.passTime();

            call(first, beforeOpen);
            if (isRepeated) {
                call(second, new Request.Attach(session, "reader"));
                call(second, beforeOpen);
            }
            service.passTime();

            assertThat(call(isRepeated ? second : first, new Request.GetInode(inode))
                            .errno())
                    .isNull();
        }
    }

    private Channel channel() throws IOException {
        Duration timeout = Duration.ofMinutes(1);
        return Channel.connect(
                InetSocketAddress.createUnresolved("127.0.0.1", service.port),
                InProcessService.KEYS.tls(),
                timeout,
                timeout);
    }

    private Message call(Channel channel, Request request) throws IOException {
        channel.send(List.of(new Call(++calls, request)));
        Message message = channel.receive(Message.class);
        return message.kind() == Message.Kind.RESPONSE ? message : channel.receive(Message.class);
    }

    @Test
    void nextDaemonKeepsLocksAndReportsLostWrites() throws Exception {
        TestClient killed = connect("one");
        TestClient.OpenFile synced = killed.open("synced");
        TestClient.OpenFile dirty = killed.open("dirty");
        synced.lock();
        synced.write(0, text("durable"));
        synced.sync();
        dirty.write(0, text("buffered"));
        killed.close();

        TestClient next = connect("one");

        assertFails(Errno.EIO, dirty.through(next)::sync);
        TestClient.OpenFile rival = connect("two").open("synced");
        assertFails(Errno.EAGAIN, rival::lock);
        synced.through(next).write(7, text(" twice"));
        synced.through(next).close();
        rival.lock();
        assertThat(rival.read()).isEqualTo(text("durable twice"));
    }

    @Test
    void sessionThatWasHandedOverOutlastsTheLeaseButNotForever() throws Exception {
        TestClient restarting = connect("restarting");
        restarting.fs.handOver();
        restarting.close();
        connect("silent").close();

        service.passTimeUntil(() -> !service.admin.status().mounts().contains("silent"));

        assertThat(service.admin.status().mounts()).containsExactly("restarting");
        service.expireSessions();
    }

    @Test
    void clientThatReachesARestartedServiceLateKeepsItsLock() throws Exception {
        TestClient late = connect("late");
        TestClient.OpenFile file = late.open("file");
        file.lock();
        late.relay.cut();
        service.restart();
        connect("silent").close();
        service.passTimeUntil(() -> !service.admin.status().mounts().contains("silent"));

        late.relay.restore();

        file.write(0, text("still locked"));
        file.sync();
        assertFails(Errno.EAGAIN, connect("rival").open("file")::lock);
    }

    @Test
    void withoutTheServiceCachedReadsContinueAndWritesWait() throws Exception {
        TestClient client = connect("one");
        client.write("cached", 0, noise(200_000));
        client.stat("");
        client.relay.cut();

        CompletableFuture<?> write = CompletableFuture.runAsync(() -> client.write("new", 0, text("waited")));
        await().pollInterval(Duration.ofMillis(20)).until(() -> client.fs.cacheDeadline() - System.nanoTime() < 0);

        assertThat(client.read("cached")).isEqualTo(noise(200_000));
        assertThat(write).isNotDone();
        client.relay.restore();
        write.get(1, TimeUnit.MINUTES);
        assertThat(connect("two").read("new")).isEqualTo(text("waited"));
    }

    @Test
    void withoutTheBucketCachedReadsAndSmallWritesContinueAndLargeWritesWait() throws Exception {
        TestClient client = connect("one");
        client.write("cached", 0, noise(200_000));
        CountDownLatch retried = new CountDownLatch(2);
        service.bucket.failing = _ -> {
            retried.countDown();
            return true;
        };

        CompletableFuture<?> write = CompletableFuture.runAsync(() -> client.write("large", 0, noise(300_000)));
        retried.await();

        assertThat(client.read("cached")).isEqualTo(noise(200_000));
        client.write("small", 0, text("staged"));
        assertThat(write).isNotDone();
        assertFails(FilesErrors.MAINTENANCE, "the store failed", service.admin::backUp);
        assertThat(service.admin.status().problem()).contains("the store failed");

        service.bucket.failing = _ -> false;
        write.get(1, TimeUnit.MINUTES);
        service.admin.backUp();
        assertThat(service.admin.status().problem()).isEmpty();
        assertThat(connect("two").read("large")).isEqualTo(noise(300_000));
    }

    @Test
    void damagedDiskCacheIsReplacedFromTheBucket() throws Exception {
        TestClient client = connect("one");
        client.write("file", 0, noise(200_000));
        try (Stream<Path> cached = Files.list(folder.resolve("one/cache"))) {
            Files.write(cached.findAny().orElseThrow(), noise(200_020));
        }

        assertThat(client.read("file")).isEqualTo(noise(200_000));
        assertThat(service.bucket.reads).hasValue(1);
    }

    @Test
    void quotasRefuseGrowthButNotOverwritesOrRemovals() throws Exception {
        TestClient client = connect("one");
        service.admin.setQuota(new Quota(1000, 3));
        client.write("a", 0, noise(1000));
        client.resize("a", 1L << 40);

        assertFails(Errno.EDQUOT, () -> client.write("b", 0, noise(1)));
        assertFails(Errno.EDQUOT, () -> client.mkdir("c"));
        assertThat(client.read("b")).isEmpty();

        service.admin.setQuota(new Quota(500, 3));
        client.write("a", 100, noise(900));
        client.remove("a");
        client.write("c", 0, noise(500));
        assertThat(service.admin.status().usedBytes()).isEqualTo(500);
        assertThat(service.problems()).isEmpty();
    }

    @Test
    void keysOfAnotherFileSystemAreRefused() {
        try (FileSystemAdmin stranger = new FileSystemAdmin(Keys.generate(), "127.0.0.1:" + service.port)) {
            assertFails(FilesErrors.UNREACHABLE, "another file system", stranger::status);
        }
    }
}
