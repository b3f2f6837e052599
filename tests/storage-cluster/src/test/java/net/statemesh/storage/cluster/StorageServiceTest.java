// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.cluster;

import static net.statemesh.storage.cluster.LoopbackZone.read;
import static net.statemesh.storage.cluster.LoopbackZone.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import net.statemesh.block.catalog.Command;
import net.statemesh.block.catalog.Host;
import net.statemesh.block.copy.Answer;
import net.statemesh.block.copy.Call;
import net.statemesh.block.copy.Request;
import net.statemesh.identity.Subject;
import net.statemesh.machine.SystemProgram;
import net.statemesh.storage.catalog.CatalogClient;
import net.statemesh.storage.catalog.Question;
import net.statemesh.storage.catalog.View;
import net.statemesh.storage.head.AttachedVolume;
import net.statemesh.storage.head.Heads;
import net.statemesh.storage.head.VolumeKey;
import net.statemesh.storage.nbd.NbdServer;
import net.statemesh.storage.wire.Caller;
import net.statemesh.storage.wire.CopyCodec;
import net.statemesh.storage.wire.Credentials;
import net.statemesh.storage.wire.Transport;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Four nodes; each test has a volume of its own with copies on the first three, and leaves all nodes running. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(300)
@Tag("slow")
class StorageServiceTest {
    private static final int MIB = 1 << 20;
    private static final int SIZE = 8 * MIB;

    private final String key = VolumeKey.generate();
    private final Random random = new Random(1);
    private final byte[] content = new byte[SIZE];
    private Path folder;
    private LoopbackZone zone;
    private String id;
    private AttachedVolume volume;

    @BeforeAll
    void start(@TempDir Path temporary) throws IOException {
        folder = temporary;
        zone = new LoopbackZone(folder, 4);
    }

    @AfterAll
    void stop() {
        zone.close();
    }

    @BeforeEach
    void fillVolume() throws Exception {
        id = "volume-" + random.nextInt(1 << 30);
        eventually()
                .until(() -> survey(Map.of("node-4", Host.Use.CLOSED)).reports().size() == 4);
        zone.create(id, SIZE, 3, key);
        volume = zone.attach(4, id, key);
        change(0, SIZE);
        awaitInStep(1, 2, 3);
    }

    @AfterEach
    void removeVolume() throws Exception {
        zone.ask(new Question.Decide(new Command.Remove(id)));
        eventually()
                .until(() -> volume.hasEnded()
                        && IntStream.rangeClosed(1, 4).noneMatch(node -> Files.exists(file(node, ""))));
    }

    private static ConditionFactory eventually() {
        return Awaitility.await().atMost(LoopbackZone.PATIENCE);
    }

    private View survey(Map<String, Host.Use> uses) throws Exception {
        Map<String, Question.Standing> standings = new HashMap<>();
        uses.forEach((node, use) -> standings.put(node, new Question.Standing(node, use)));
        return zone.ask(new Question.Survey(standings));
    }

    private void awaitInStep(int... nodes) {
        eventually()
                .untilAsserted(() -> assertThat(zone.state(id).copies().inStep())
                        .containsOnlyKeys(
                                IntStream.of(nodes).mapToObj(LoopbackZone::name).toList()));
    }

    private CompletableFuture<?> beginChange(int offset, int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        System.arraycopy(bytes, 0, content, offset, length);
        return write(volume, offset, bytes);
    }

    private void change(int offset, int length) {
        beginChange(offset, length).join();
    }

    /** A head reads from the copy beside it. */
    private void assertWholeOn(int node) throws Exception {
        volume.close();
        volume = zone.attach(node, id, key);
        assertThat(Arrays.mismatch(read(volume, 0, SIZE), content)).isNegative();
    }

    private Path file(int node, String name) {
        return zone.folder(node).resolve("copies").resolve(id).resolve(name);
    }

    private static String run(String... command) throws Exception {
        SystemProgram.Result result = SystemProgram.of(List.of(command)).run();
        assertThat(result.exitCode()).as(result.output()).isZero();
        return result.output();
    }

    @Test
    void snapshotIsTakenAfterTheMountHasFlushed() throws Exception {
        AtomicBoolean isFlushed = new AtomicBoolean();
        volume.beforeSnapshots(() -> {
            change(0, MIB);
            isFlushed.set(true);
        });

        zone.ask(new Question.Decide(new Command.AddSnapshot(id, "first")));

        eventually().until(() -> zone.state(id).snapshots().all().getFirst().wasTaken());
        assertThat(isFlushed).isTrue();
    }

    @Test
    void otherPeoplesClientsReadWriteAndTrimAndGarbageEndsOnlyItsOwnConnection() throws Exception {
        Path socket = folder.resolve("nbd");
        String uri = "nbd+unix:///?socket=" + socket;
        try (NbdServer _ = new NbdServer(socket, volume);
                SocketChannel garbage = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            garbage.write(ByteBuffer.wrap(content, 0, 64));
            assertThat(Channels.newInputStream(garbage).readAllBytes())
                    .as("the greeting")
                    .hasSize(18);

            assertThat(run("nbdinfo", uri))
                    .contains("export-size: " + SIZE, "can_trim: true", "block_size_minimum: 4096");
            run(
                    "qemu-io",
                    "-f",
                    "raw",
                    uri,
                    "-c",
                    "write -P 65 1000 2M",
                    "-c",
                    "write -z 3M 8k",
                    "-c",
                    "discard 4M 4M",
                    "-c",
                    "flush");
            Arrays.fill(content, 1000, 1000 + 2 * MIB, (byte) 'A');
            Arrays.fill(content, 3 * MIB, 3 * MIB + 8192, (byte) 0);
            Arrays.fill(content, 4 * MIB, SIZE, (byte) 0);
            run("nbdcopy", uri, folder.resolve("copied").toString());
        }
        assertThat(folder.resolve("copied")).hasBinaryContent(content);
        eventually()
                .untilAsserted(() -> assertThat(
                                survey(Map.of()).reports().get("node-2").copies())
                        .containsEntry(id, 4L * MIB));
        for (String name : List.of("data", "journal")) {
            assertThat(Files.readString(file(2, name), StandardCharsets.ISO_8859_1)
                            .contains("A".repeat(16)))
                    .as("clear text in %s", name)
                    .isFalse();
        }
    }

    @Test
    void nbdServerDisconnectsAClientWithUnknownFlags() throws Exception {
        Path socket = folder.resolve("nbd-flags");
        try (NbdServer _ = new NbdServer(socket, volume);
                NbdClient client = new NbdClient(socket)) {
            client.greet(1 | 1 << 7);

            assertThat(client.isDisconnected()).isTrue();
        }
    }

    @Test
    void nbdErrorsAndZeroesFollowTheProtocol() throws Exception {
        Path socket = folder.resolve("nbd-errors");
        try (NbdServer _ = new NbdServer(socket, volume);
                NbdClient client = new NbdClient(socket)) {
            client.greet(3);
            client.chooseDefaultExport();

            assertThat(client.request(NbdClient.TRIM, 0, SIZE, 4096)).isEqualTo(NbdClient.EINVAL);
            assertThat(client.request(NbdClient.WRITE_ZEROES, 0, SIZE, 4096)).isEqualTo(NbdClient.ENOSPC);
            assertThat(client.request(NbdClient.TRIM, NbdClient.NO_HOLE, 0, 4096))
                    .isEqualTo(NbdClient.EINVAL);
            assertThat(client.request(NbdClient.WRITE_ZEROES, 1 << 9, 0, 4096)).isEqualTo(NbdClient.EINVAL);
            assertThat(client.request(NbdClient.WRITE_ZEROES, NbdClient.NO_HOLE, 4096, 3 * MIB))
                    .isZero();
            assertThat(client.request(NbdClient.WRITE_ZEROES, 0, 7 * MIB, MIB)).isZero();
        }
        Arrays.fill(content, 4096, 4096 + 3 * MIB, (byte) 0);
        Arrays.fill(content, 7 * MIB, SIZE, (byte) 0);

        assertThat(Arrays.mismatch(read(volume, 0, SIZE), content)).isNegative();
        eventually()
                .untilAsserted(() -> assertThat(
                                survey(Map.of()).reports().get("node-2").copies())
                        .as("only the zeroes without NO_HOLE free their space")
                        .containsEntry(id, 7L * MIB));
    }

    @Test
    void syncProblemsLastFromTheStopOfAServiceUntilItsReplicaHasCaughtUp() throws Exception {
        zone.stop(2);
        change(0, 4096);
        eventually()
                .untilAsserted(() -> assertThat(zone.service(4).syncProblems())
                        .contains("the replica of " + id + " on node-2 is not in sync"));

        zone.start(2);

        eventually()
                .until(() -> IntStream.rangeClosed(1, 4)
                        .allMatch(node -> zone.service(node).syncProblems().isEmpty()));
        assertThat(zone.state(id).copies().inStep()).containsOnlyKeys("node-1", "node-2", "node-3");
    }

    /** longhorn/longhorn#1940: all was rebuilt after every restart. #7425: the copy that was behind won. */
    @Test
    void copyThatWasAwayGetsOnlyWhatChanged() throws Exception {
        zone.stop(2);
        long before = Files.size(file(2, "data"));
        change(5 * MIB, 4096);
        volume.close();
        zone.start(2);

        assertWholeOn(2);
        awaitInStep(1, 2, 3);
        assertWholeOn(2);
        assertThat(Files.size(file(2, "data"))).isLessThanOrEqualTo(before + MIB);
    }

    /** apache/bookkeeper#2612 */
    @Test
    void copyWhoseDiskWasEmptiedIsNotTakenForAnEmptyVolume() throws Exception {
        volume.close();
        long identity = zone.state(id).copies().inStep().get("node-1");
        zone.stop(1);
        run("rm", "-r", file(1, "").toString());
        zone.start(1);

        assertWholeOn(1);
        eventually().until(() -> zone.state(id).copies().inStep().getOrDefault("node-1", identity) != identity);
        assertWholeOn(1);
    }

    /** LINBIT/drbd#145: copies that differed, and both counted as whole. */
    @Test
    void damageIsNeverShownAndIsMendedFromAnotherCopy() throws Exception {
        byte[] rotten = Files.readAllBytes(file(3, "data"));
        IntStream.iterate(5, at -> at < rotten.length, at -> at + MIB).forEach(at -> rotten[at]++);
        Files.write(file(3, "data"), rotten);

        assertWholeOn(3);
        eventually().until(() -> {
            assertThat(Arrays.mismatch(read(volume, 0, SIZE), content)).isNegative();
            return !Arrays.equals(Files.readAllBytes(file(3, "data")), rotten);
        });
    }

    /** longhorn/longhorn#10718: one full disk failed the volume. */
    @Test
    void copyOnAFullDiskMovesAway() throws Exception {
        zone.stop(3);
        zone.start(3, Long.MAX_VALUE);
        change(0, MIB);
        survey(Map.of());

        awaitInStep(1, 2, 4);
        assertWholeOn(4);
        zone.stop(3);
        zone.start(3);
    }

    /** openebs/mayastor#1713: corrupt after two nodes were down. */
    @Test
    void writeWaitsWhileOnlyOneCopyIsThere() throws Exception {
        zone.stop(1);
        zone.stop(2);
        CompletableFuture<?> waiting = beginChange(4096, 8192);
        eventually()
                .until(() ->
                        zone.service(4).heads().statuses().get(id).troubles().size() == 2);
        assertThat(waiting).isNotDone();

        zone.start(1);
        waiting.join();
        zone.start(2);
        eventually().until(() -> zone.state(id).copies().inStep().size() == 3);
        assertWholeOn(2);
    }

    @Test
    void secondUserAWrongKeyAndAUserThatWasReplacedAreToldWhy() throws Exception {
        Heads other = zone.service(2).heads();
        long replaced = zone.state(id).term().attachment();
        AttachedVolume second = other.attach(id, new VolumeKey(key), 7, false);
        eventually().until(() -> second.obstacle().equals("is in use on node-4"));
        assertThatThrownBy(() -> zone.attach(1, id, VolumeKey.generate())).hasMessageContaining("a different key");

        volume.close();
        volume = second.awaitReady(LoopbackZone.PATIENCE);
        assertThatThrownBy(() -> zone.service(4)
                        .heads()
                        .attach(id, new VolumeKey(key), replaced, true)
                        .awaitReady(LoopbackZone.PATIENCE))
                .hasMessageContaining("used elsewhere meanwhile");
    }

    @Test
    void takeOverFencesALiveUserAndKeepsItsWrites() throws Exception {
        AttachedVolume first = volume;
        byte[] written = LoopbackZone.read(first, 0, 4096);

        volume = zone.service(2).heads().takeOver(id, new VolumeKey(key), 7).awaitReady(LoopbackZone.PATIENCE);

        assertThatThrownBy(() -> LoopbackZone.write(first, 0, new byte[4096]).join())
                .hasMessageContaining("used elsewhere meanwhile");
        assertThat(LoopbackZone.read(volume, 0, 4096)).isEqualTo(written);
    }

    @Test
    void nodeThatIsNotTheHeadChangesNothingAndOtherIdentitiesOfTheZoneAreNotHeard() throws Exception {
        Call open = new Call(0, zone.state(id).term().epoch(), 99, new Request.Open("node-2"));
        try (Transport node = new Transport(zone.credentials(new Subject(Credentials.commonName("node-2"))));
                Transport kubelet = new Transport(zone.credentials(new Subject("system:node:node-4")))) {
            assertThat(ask(node, open)).isEqualTo(Answer.Plain.FENCED);
            assertThatThrownBy(() -> ask(kubelet, open)).isInstanceOf(IOException.class);
            assertThatThrownBy(() ->
                            new CatalogClient(node, zone.voters()).await(new Question.Decide(new Command.Remove(id))))
                    .isInstanceOf(IOException.class);
        }
        assertWholeOn(1);
    }

    private Answer ask(Transport from, Call call) throws Exception {
        return Caller.await(new Caller(from, zone.nodes().getFirst(), id, LoopbackZone.PATIENCE)
                .ask(out -> CopyCodec.write(out, call), CopyCodec::readAnswer));
    }
}
