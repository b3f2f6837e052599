// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.chain;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import net.statemesh.api.health.HealthDocument;
import net.statemesh.bench.Benchmark;
import net.statemesh.bench.Figures;
import net.statemesh.contracts.TowerRules;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.health.protocol.Timing;
import net.statemesh.machine.Parts;
import net.statemesh.node.health.MemberLoop;
import net.statemesh.tower.Operator;
import net.statemesh.tower.TowerConfig;
import net.statemesh.tower.TowerService;
import net.statemesh.validator.genesis.DevNetwork;
import net.statemesh.validator.genesis.NetworkDescription;

/**
 * Measures how late a node's heartbeats are, with and without a tower that computes without end in the same process. It
 * fails if a heartbeat is so late that the master would suspect the node.
 */
public final class TowerHeartbeats implements Benchmark {
    private static final int ROUNDS = 3;
    private static final int HEARTBEATS_PER_ROUND = 40;
    private static final long ENDLESS_SQUARINGS = 4_000_000_000L;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    /** The prover can delay other threads at a safepoint, so the benchmark causes far more of them than a node has. */
    private static final long SAFEPOINT_INTERVAL_MILLIS = 50;

    /** Stands for a customer's process. It has the normal priority, and ends when the benchmark's process is gone. */
    private static final String BUSY_LOOP = "renice 0 -p $$; while kill -0 $PPID; do :; done";

    @Override
    public String name() {
        return "tower-heartbeats";
    }

    @Override
    public void run(Figures out) throws Exception {
        SigningKey key = SigningKey.of(Word.of(4711));
        Map<String, DoubleStream.Builder> delays = new LinkedHashMap<>();
        try (ChainNodes network =
                        new ChainNodes(1, NodeJvm.plain(), 0, validators -> network(validators, key.address()));
                ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor()) {
            List<String> rpc = List.of(network.validators().getFirst().start().toString());
            Path folder = Files.createDirectory(network.description().resolveSibling("tower"));
            Files.writeString(
                    folder.resolve(Operator.OPERATOR_KEY), key.secret().toString());
            var _ = timer.scheduleWithFixedDelay(
                    Thread::getAllStackTraces, 0, SAFEPOINT_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
            for (int round = 0; round < ROUNDS; round++) {
                try (TowerService _ = TowerService.start(new TowerConfig(folder, rpc, "bench", "node", null))) {
                    awaitProver();
                    measureIdleAndBusy("with-tower", folder, delays);
                }
                measureIdleAndBusy("without-tower", folder, delays);
            }
        }
        delays.forEach((name, millis) -> report(name, millis.build().sorted().toArray(), out));
    }

    private static NetworkDescription network(List<Address> validators, Address operator) {
        NetworkDescription usual =
                DevNetwork.of("tower-heartbeats", System.currentTimeMillis() / 1000, validators, List.of(operator));
        TowerRules rules = new TowerRules(1, 8, 2, 0, 1, 1, 10, 1_000, ENDLESS_SQUARINGS, Word.ONE, Word.ONE);
        return usual.with(usual.rules(), new NetworkDescription.Towers(512, Word.ONE, rules));
    }

    private static void awaitProver() throws InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (Thread.getAllStackTraces().values().stream()
                .flatMap(Stream::of)
                .noneMatch(frame -> frame.getClassName().equals("net.statemesh.tower.ProofWork"))) {
            if (System.nanoTime() - deadline > 0) {
                throw new IllegalStateException("the tower began no proof within " + TIMEOUT.toSeconds() + " s");
            }
            Thread.sleep(Timing.HEARTBEAT_MILLIS);
        }
    }

    private static void measureIdleAndBusy(String name, Path folder, Map<String, DoubleStream.Builder> delays)
            throws IOException {
        measure(folder, delays.computeIfAbsent("idle-" + name, _ -> DoubleStream.builder()));
        try (Parts customers = new Parts()) {
            for (int i = 0; i < 2 * Runtime.getRuntime().availableProcessors(); i++) {
                Process loop = new ProcessBuilder("sh", "-c", BUSY_LOOP).start();
                customers.keep(loop::destroyForcibly);
            }
            measure(folder, delays.computeIfAbsent("busy-" + name, _ -> DoubleStream.builder()));
        }
    }

    /** Records by how much the time between two heartbeats exceeds their interval. */
    private static void measure(Path folder, DoubleStream.Builder delaysMillis) throws IOException {
        try (DatagramSocket master = new DatagramSocket(ANY_PORT);
                MemberLoop member = new MemberLoop("node", ANY_PORT, folder, System.currentTimeMillis())) {
            String key = Base64.getEncoder().encodeToString(new byte[32]);
            HealthDocument.Peer peer =
                    new HealthDocument.Peer(0, ANY_PORT.getAddress().getHostAddress(), master.getLocalPort(), key);
            member.follow(new HealthDocument(1, peer, 1, List.of(), List.of(), List.of(), List.of()));
            master.setSoTimeout((int) TIMEOUT.toMillis());
            long previousNanos = arrivalNanos(master);
            for (int heartbeat = 0; heartbeat < HEARTBEATS_PER_ROUND; heartbeat++) {
                long nanos = arrivalNanos(master);
                delaysMillis.add(Math.max(0, (nanos - previousNanos) / 1e6 - Timing.HEARTBEAT_MILLIS));
                previousNanos = nanos;
            }
        }
    }

    private static long arrivalNanos(DatagramSocket master) throws IOException {
        master.receive(new DatagramPacket(new byte[1], 1));
        return System.nanoTime();
    }

    private static void report(String name, double[] sortedMillis, Figures out) {
        double longest = sortedMillis[sortedMillis.length - 1];
        out.figure("heartbeat-delay-" + name + "-p95", sortedMillis[sortedMillis.length * 95 / 100], "ms");
        out.figure("heartbeat-delay-" + name + "-max", longest, "ms");
        if (Timing.HEARTBEAT_MILLIS + longest >= Timing.SILENCE_MILLIS) {
            throw new IllegalStateException("the master would have suspected the node in the case " + name);
        }
    }
}
