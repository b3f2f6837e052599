// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.chain;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import net.statemesh.bench.Benchmark;
import net.statemesh.bench.Figures;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.crypto.SignatureRecovery;
import net.statemesh.evm.transaction.InvalidTransactionException;
import net.statemesh.evm.transaction.SenderChecks;
import net.statemesh.evm.type.Bytes;
import net.statemesh.ledger.block.SignedTransaction;
import net.statemesh.validator.core.Protocol;
import net.statemesh.validator.genesis.DevNetwork;

/**
 * Measures how many token transfers four validators on this machine finalize, and how long each takes. The transfers are
 * signed in advance, but sending them and following the blocks uses the same CPUs. A client pauses while too many of its
 * transfers are pending, so a slow machine is saturated without overflowing the transaction pool.
 */
public final class ChainBenchmark implements Benchmark {
    private static final int VALIDATORS = Integer.getInteger("statemesh.bench.chain.validators", 4);
    static final int HOLDERS = 400;
    /** The most transfers per second that are offered. The default is a third above the target of 4,500. */
    static final int RATE = Integer.getInteger("statemesh.bench.chain.rate", 6_000);
    /** The rate of the warm-up and of the finality measurement, which must not saturate the machine. */
    static final int MODERATE_RATE = Math.min(RATE / 2, 1_600);

    static final int SECONDS = Integer.getInteger("statemesh.bench.chain.seconds", 60);
    static final int WARM_UP_SECONDS = Integer.getInteger("statemesh.bench.chain.warmup", 150);
    private static final int SENDS_PER_SECOND = 50;
    private static final int MAX_PENDING = 12_000;
    private static final int SIGNATURES = 50_000;
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @Override
    public String name() {
        return "chain";
    }

    @Override
    public void run(Figures out) throws Exception {
        TokenLoad load = new TokenLoad(HOLDERS);
        try (ChainNodes network = network(NodeJvm.plain(), Protocol.LATEST, load)) {
            List<RpcClient> nodes = start(network, load);
            measure(out, "warmup", network, nodes, load, MODERATE_RATE, WARM_UP_SECONDS);
            measure(out, "full", network, nodes, load, RATE, SECONDS);
            measure(out, "half", network, nodes, load, MODERATE_RATE, SECONDS / 2);
        }
        double micros = signatureMicros(load);
        out.figure("chain-signature", micros, "us");
        out.figure(
                "chain-signatures-allow",
                Runtime.getRuntime().availableProcessors() * 1e6 / (VALIDATORS * micros),
                "payments/s");
    }

    static ChainNodes network(NodeJvm jvm, int protocolVersion, TokenLoad load) throws IOException {
        return new ChainNodes(
                VALIDATORS,
                jvm,
                0,
                validators -> DevNetwork.of("bench", System.currentTimeMillis() / 1000, validators, load.accounts())
                        .startingAt(protocolVersion));
    }

    /** Starts the validators and deploys the token. */
    static List<RpcClient> start(ChainNodes network, TokenLoad load) throws IOException, InterruptedException {
        List<RpcClient> nodes = new ArrayList<>();
        for (ChainNode node : network.validators()) {
            nodes.add(new RpcClient(node.start()));
        }
        List<Bytes> setUp = load.setUp();
        nodes.getFirst().send(setUp);
        awaitReceipt(nodes.getFirst(), setUp.getLast());
        return nodes;
    }

    /** What finding one sender costs on this machine while all its processors do so. Each validator has to, for each payment. */
    private static double signatureMicros(TokenLoad load) {
        List<Bytes> payments = IntStream.range(0, SIGNATURES)
                .mapToObj(i -> load.payment(i % HOLDERS))
                .toList();
        SenderChecks checks = new SenderChecks(DevNetwork.CHAIN_ID, false, SignatureRecovery.fastest());
        long nanos = 0;
        for (int round = 0; round < 2; round++) { // the first one is for the compiler
            long start = System.nanoTime();
            payments.parallelStream().forEach(each -> {
                try {
                    SignedTransaction.read(each, checks);
                } catch (InvalidTransactionException e) {
                    throw new IllegalStateException("a payment of the load is invalid", e);
                }
            });
            nanos = System.nanoTime() - start;
        }
        return nanos / 1e3 * Runtime.getRuntime().availableProcessors() / SIGNATURES;
    }

    private static void awaitReceipt(RpcClient node, Bytes transaction) throws IOException, InterruptedException {
        String hash = "[\"" + Keccak256.hash(transaction.shared()) + "\"]";
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (node.call("eth_getTransactionReceipt", hash).isNull()) {
            if (System.nanoTime() > deadline) {
                throw new IOException("the token is in no block after " + PATIENCE);
            }
            TimeUnit.MILLISECONDS.sleep(20);
        }
    }

    static void measure(
            Figures out, String phase, ChainNodes network, List<RpcClient> nodes, TokenLoad load, int rate, int seconds)
            throws Exception {
        List<List<Send>> sends = signed(nodes.size(), load, rate, seconds);
        Watch watch = new Watch(nodes.getFirst());
        Duration cpuBefore = network.cpu();
        List<Client> clients = IntStream.range(0, nodes.size())
                .mapToObj(node -> new Client(nodes.get(node), sends.get(node), MAX_PENDING / nodes.size(), watch))
                .toList();
        long start = System.nanoTime();
        long end = start + TimeUnit.SECONDS.toNanos(seconds);
        List<Thread> threads = clients.stream()
                .map(client -> Thread.ofVirtual().start(() -> client.run(start, end)))
                .toList();
        for (Thread thread : threads) {
            thread.join();
        }
        double sendingSeconds = (System.nanoTime() - start) / 1e9;
        int sent = clients.stream().mapToInt(client -> client.sent).sum();
        int refused = clients.stream().mapToInt(client -> client.refused).sum();
        watch.await(sent - refused);
        clients.forEach(client -> client.unsent.forEach(send -> send.holders.forEach(load::takeBack)));
        double allSeconds = (watch.lastNanos - start) / 1e9;
        out.figure("chain-" + phase + "-offered", sent / sendingSeconds, "payments/s");
        out.figure("chain-" + phase + "-final", watch.latencies.size() / allSeconds, "payments/s");
        out.figure("chain-" + phase + "-refused", refused, "payments");
        out.figure(
                "chain-" + phase + "-cpu",
                network.cpu().minus(cpuBefore).toNanos() / 1e3 / watch.latencies.size(),
                "us/payment");
        double[] millis = watch.latencies.stream()
                .mapToDouble(nanos -> nanos / 1e6)
                .sorted()
                .toArray();
        out.figure("chain-" + phase + "-finality-p50", at(millis, 0.5), "ms");
        out.figure("chain-" + phase + "-finality-p99", at(millis, 0.99), "ms");
        out.figure("chain-" + phase + "-blocks", watch.blocks.get() / allSeconds, "blocks/s");
    }

    private static double at(double[] sorted, double share) {
        return sorted.length == 0 ? 0 : sorted[(int) Math.min(sorted.length - 1L, Math.round(sorted.length * share))];
    }

    /** A batch request with one transfer for each of {@code holders}. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Send(byte[] request, List<String> hashes, List<Integer> holders) {
        static Send of(TokenLoad load, List<Integer> holders) {
            List<Bytes> payments = holders.stream().map(load::payment).toList();
            return new Send(
                    RpcClient.request(payments),
                    payments.stream()
                            .map(each -> Keccak256.hash(each.shared()).toString())
                            .toList(),
                    holders);
        }
    }

    /** Returns the requests for each node. A holder uses only one node, so the lists can be signed in parallel. */
    private static List<List<Send>> signed(int nodes, TokenLoad load, int rate, int seconds) {
        int perSend = rate / SENDS_PER_SECOND;
        return IntStream.range(0, nodes)
                .parallel()
                .mapToObj(node -> IntStream.range(0, seconds * SENDS_PER_SECOND)
                        .mapToObj(send -> Send.of(
                                load,
                                IntStream.range(send * perSend, (send + 1) * perSend)
                                        .map(payment -> payment % load.holderCount())
                                        .filter(holder -> holder % nodes == node)
                                        .boxed()
                                        .toList()))
                        .toList())
                .toList();
    }

    /** Sends one node's requests on schedule until the time is over. Its counters are read after its thread has ended. */
    private static final class Client {
        final Deque<Send> unsent;
        int sent;
        int refused;
        private final RpcClient node;
        private final Semaphore window;
        private final Watch watch;

        Client(RpcClient node, List<Send> sends, int maxPending, Watch watch) {
            this.node = node;
            this.watch = watch;
            unsent = new ArrayDeque<>(sends);
            window = new Semaphore(maxPending);
        }

        void run(long startNanos, long endNanos) {
            try {
                for (long due = startNanos;
                        !unsent.isEmpty() && System.nanoTime() < endNanos;
                        due += TimeUnit.SECONDS.toNanos(1) / SENDS_PER_SECOND) {
                    TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
                    int count = unsent.getFirst().hashes.size();
                    if (!window.tryAcquire(count, endNanos - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                        return;
                    }
                    send(unsent.removeFirst());
                }
            } catch (IOException | InterruptedException e) {
                throw new IllegalStateException("a node no longer accepts transfers", e);
            }
        }

        private void send(Send send) throws IOException {
            Pending pending = new Pending(System.nanoTime(), window);
            send.hashes.forEach(hash -> watch.sent.put(hash, pending));
            int rejected = send.hashes.size() - node.send(send.request);
            window.release(rejected);
            sent += send.hashes.size();
            refused += rejected;
        }
    }

    private record Pending(long sentNanos, Semaphore window) {}

    /** Follows the blocks of one node. */
    private static final class Watch {
        final Map<String, Pending> sent = new ConcurrentHashMap<>();
        final ConcurrentLinkedQueue<Long> latencies = new ConcurrentLinkedQueue<>();
        volatile long lastNanos;
        final AtomicInteger blocks = new AtomicInteger();
        private final RpcClient node;
        private final Thread thread;
        private volatile boolean isDone;

        Watch(RpcClient node) throws IOException, InterruptedException {
            this.node = node;
            long first = number(node.call("eth_blockNumber", "[]")) + 1;
            thread = Thread.ofVirtual().start(() -> follow(first));
        }

        private void follow(long first) {
            try {
                for (long next = first; !isDone; ) {
                    JsonNode block = node.call("eth_getBlockByNumber", "[\"0x" + Long.toHexString(next) + "\",false]");
                    if (block.isNull()) {
                        TimeUnit.MILLISECONDS.sleep(10);
                        continue;
                    }
                    long now = System.nanoTime();
                    for (JsonNode hash : block.get("transactions")) {
                        Pending pending = sent.remove(hash.textValue());
                        if (pending != null) {
                            lastNanos = now;
                            latencies.add(now - pending.sentNanos);
                            pending.window.release();
                        }
                    }
                    blocks.incrementAndGet();
                    next++;
                }
            } catch (IOException | InterruptedException e) {
                throw new IllegalStateException("the blocks cannot be followed", e);
            }
        }

        private static long number(JsonNode hex) {
            return Long.parseLong(hex.textValue().substring(2), 16);
        }

        /** Until all are final, or nothing comes any more. */
        void await(int count) throws InterruptedException {
            long deadline = System.nanoTime() + PATIENCE.toNanos();
            while (latencies.size() < count && System.nanoTime() < deadline) {
                TimeUnit.MILLISECONDS.sleep(20);
            }
            isDone = true;
            thread.join();
        }
    }
}
