// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.stream.Stream;
import net.statemesh.api.health.HealthDocument;
import net.statemesh.client.KeyFile;
import net.statemesh.contracts.TowerRules;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.FreePorts;
import net.statemesh.node.health.MemberLoop;
import net.statemesh.tower.Operator;
import net.statemesh.tower.TowerConfig;
import net.statemesh.tower.TowerService;
import net.statemesh.validator.ValidatorConfig;
import net.statemesh.validator.ValidatorProcess;
import net.statemesh.validator.core.Protocol;
import net.statemesh.validator.genesis.DevNetwork;
import net.statemesh.validator.genesis.NetworkDescription;
import net.statemesh.validator.genesis.NetworkFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A tower with a proof that takes hours, in one process with a health member. Whatever waits for it never ends. */
@Timeout(300)
class SaturatedTowerTest {
    private static final String LOOPBACK = "127.0.0.1";
    private static final NetworkDescription.Towers TOWERS = new NetworkDescription.Towers(
            512,
            DevNetwork.coins(1),
            new TowerRules(1, 8, 2, 0, 1, 1, 10, 1_000, 4_000_000_000L, DevNetwork.coins(1), Word.ONE));

    @TempDir
    Path folder;

    @Test
    void collectionsHeartbeatsAndClosingDoNotWaitForAProof() throws IOException {
        List<Integer> ports = FreePorts.several(2);
        String rpc = LOOPBACK + ":" + ports.getFirst();
        TowerConfig tower = new TowerConfig(folder.resolve("tower"), List.of("http://" + rpc), "eu-1", "node-1", null);
        try (ValidatorProcess _ = startChain(rpc, new Operator(tower).address());
                TowerService _ = TowerService.start(tower);
                DatagramSocket master = new DatagramSocket(new InetSocketAddress(InetAddress.ofLiteral(LOOPBACK), 0))) {
            Thread prover = await().atMost(Duration.ofMinutes(3))
                    .until(SaturatedTowerTest::provingPlatformThreads, threads -> !threads.isEmpty())
                    .getFirst();
            assertThat(prover).isNotInstanceOf(ForkJoinWorkerThread.class);

            try (MemberLoop member = new MemberLoop(
                    "node-1", new InetSocketAddress(InetAddress.ofLiteral(LOOPBACK), ports.getLast()), folder, 1)) {
                String key = Base64.getEncoder().encodeToString(new byte[32]);
                HealthDocument.Peer peer = new HealthDocument.Peer(0, LOOPBACK, master.getLocalPort(), key);
                member.follow(new HealthDocument(1, peer, 1, List.of(), List.of(), List.of(), List.of()));
                for (int heartbeat = 0; heartbeat < 3; heartbeat++) {
                    System.gc();
                    master.receive(new DatagramPacket(new byte[1], 1));
                }
            }
        }

        assertThat(Files.getPosixFilePermissions(tower.folder().resolve("checkpoint")))
                .as("the proof was unfinished when the service was closed")
                .isEqualTo(AtomicFile.OWNER_ONLY);
    }

    /** These stack traces do not show the frames of virtual threads. */
    private static List<Thread> provingPlatformThreads() {
        return Thread.getAllStackTraces().entrySet().stream()
                .filter(thread -> Stream.of(thread.getValue())
                        .anyMatch(frame -> frame.getClassName().equals("net.statemesh.tower.ProofWork")))
                .map(thread -> thread.getKey())
                .toList();
    }

    private ValidatorProcess startChain(String rpc, Address operator) throws IOException {
        Path key = folder.resolve("validator.key");
        List<Address> validator = List.of(KeyFile.readOrMake(key).address());
        NetworkDescription usual =
                DevNetwork.of("test", System.currentTimeMillis() / 1000, validator, validator, List.of(operator));
        Path network = Files.writeString(
                folder.resolve("network.json"),
                NetworkFile.toJson(usual.with(usual.rules(), TOWERS).startingAt(Protocol.LATEST)));
        return ValidatorProcess.start(new ValidatorConfig(
                folder.resolve("chain"), network, key, "127.0.0.1:0", null, List.of(), rpc, null, null, 0, 0, 0));
    }
}
