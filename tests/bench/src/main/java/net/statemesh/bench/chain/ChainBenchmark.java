// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.chain;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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
 * Token payments that four validators on this machine take in, and how long each waits until it is final. All payments are signed before;
 * sending them and watching the blocks costs processor time of the same machine.
 */
public final class ChainBenchmark implements Benchmark {
    private static final int VALIDATORS = Integer.getInteger("statemesh.bench.chain.validators", 4);
    static final int HOLDERS = 400;
    static final int RATE = Integer.getInteger("statemesh.bench.chain.rate", 3_200);
    static final int SECONDS = Integer.getInteger("statemesh.bench.chain.seconds", 60);
    static final int WARM_UP_SECONDS = Integer.getInteger("statemesh.bench.chain.warmup", 150);
    private static final int SENDS_PER_SECOND = 50;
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
            measure(out, "warmup", network, nodes, load, RATE / 2, WARM_UP_SECONDS);
            measure(out, "full", network, nodes, load, RATE, SECONDS);
            measure(out, "half", network, nodes, load, RATE / 2, SECONDS / 2);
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
        AtomicInteger refused = new AtomicInteger();
        List<Thread> clients = new ArrayList<>();
        long start = System.nanoTime();
        for (int node = 0; node < nodes.size(); node++) {
            RpcClient client = nodes.get(node);
            List<Send> own = sends.get(node);
            clients.add(Thread.ofVirtual().start(() -> send(client, own, start, watch, refused)));
        }
        for (Thread client : clients) {
            client.join();
        }
        int sent = rate / SENDS_PER_SECOND * SENDS_PER_SECOND * seconds;
        double sendingSeconds = (System.nanoTime() - start) / 1e9;
        watch.await(sent - refused.get());
        double allSeconds = (watch.lastNanos - start) / 1e9;
        out.figure("chain-" + phase + "-offered", sent / sendingSeconds, "payments/s");
        out.figure("chain-" + phase + "-final", watch.latencies.size() / allSeconds, "payments/s");
        out.figure("chain-" + phase + "-refused", refused.get(), "payments");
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

    /** One request, ready to go. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Send(byte[] request, List<String> hashes) {
        static Send of(List<Bytes> payments) {
            return new Send(
                    RpcClient.request(payments),
                    payments.stream()
                            .map(each -> Keccak256.hash(each.shared()).toString())
                            .toList());
        }
    }

    /** By node: the payments of one holder all go to one node. */
    private static List<List<Send>> signed(int nodes, TokenLoad load, int rate, int seconds) {
        List<List<Send>> sends = lists(nodes);
        int holder = 0;
        for (int i = 0; i < seconds * SENDS_PER_SECOND; i++) {
            List<List<Bytes>> payments = lists(nodes);
            for (int k = 0; k < rate / SENDS_PER_SECOND; k++) {
                holder = (holder + 1) % load.holderCount();
                payments.get(holder % nodes).add(load.payment(holder));
            }
            for (int node = 0; node < nodes; node++) {
                sends.get(node).add(Send.of(payments.get(node)));
            }
        }
        return sends;
    }

    private static <T> List<List<T>> lists(int count) {
        return Stream.<List<T>>generate(ArrayList::new).limit(count).toList();
    }

    private static void send(RpcClient client, List<Send> sends, long start, Watch watch, AtomicInteger refused) {
        try {
            for (int i = 0; i < sends.size(); i++) {
                long due = start + TimeUnit.SECONDS.toNanos(1) / SENDS_PER_SECOND * i;
                TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
                Send send = sends.get(i);
                Long now = System.nanoTime();
                send.hashes.forEach(hash -> watch.sent.put(hash, now));
                refused.addAndGet(send.hashes.size() - client.send(send.request));
            }
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException("a node does not take payments any more", e);
        }
    }

    /** Follows the blocks of one node. */
    private static final class Watch {
        final Map<String, Long> sent = new ConcurrentHashMap<>();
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
                        Long then = sent.remove(hash.textValue());
                        if (then != null) {
                            latencies.add(now - then);
                            lastNanos = now;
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
