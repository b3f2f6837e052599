// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.chain;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import net.statemesh.bench.Benchmark;
import net.statemesh.bench.Figures;
import net.statemesh.validator.genesis.DevNetwork;

/**
 * Kills validators under load, one, two or all of them at a time, and starts them again. No block and no receipt that anybody was shown may be
 * gone or change, and each has to find back to the others by itself.
 */
public final class ChainKills implements Benchmark {
    private static final int VALIDATORS = 4;
    private static final int HOLDERS = Integer.getInteger("statemesh.bench.chain.holders", 20);
    private static final int ROUNDS = Integer.getInteger("statemesh.bench.chain.rounds", 20);
    /** After which no further round begins, for whoever has a machine for so long only. */
    private static final int SECONDS = Integer.getInteger("statemesh.bench.chain.seconds", Integer.MAX_VALUE);

    private static final long SEED = Long.getLong("statemesh.bench.chain.seed", 1);
    /** Blocks that pass between two rounds at most, so that death comes at all moments. */
    private static final int MAX_BLOCKS_BETWEEN = 6;

    /** So many transactions are looked up by their hashes, too. */
    private static final int LOOK_UPS = 1_000;

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @Override
    public String name() {
        return "chain-kills";
    }

    @Override
    public void run(Figures out) throws Exception {
        TokenLoad load = new TokenLoad(HOLDERS);
        NodeJvm jvm = ChainRehearsal.run();
        ChainWitness witness = new ChainWitness();
        List<Double> seconds = Collections.synchronizedList(new ArrayList<>());
        try (ChainNodes network = new ChainNodes(
                        VALIDATORS,
                        jvm,
                        1,
                        validators -> DevNetwork.of(
                                "kills", System.currentTimeMillis() / 1000, validators, load.accounts()));
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<ChainNode> nodes = network.validators();
            all(threads, nodes, node -> ChainHeads.follow(node, node.start(), witness));
            int paid;
            try (ChainPayers payers = new ChainPayers(nodes, witness, load)) {
                Random random = new Random(SEED);
                long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
                for (int round = 1; round <= ROUNDS && System.nanoTime() < end && witness.violations() == 0; round++) {
                    witness.awaitBlock(witness.newest() + random.nextInt(MAX_BLOCKS_BETWEEN), PATIENCE);
                    List<ChainNode> victims = victims(nodes, random);
                    long beyond = witness.newest();
                    victims.forEach(ChainNode::kill);
                    all(threads, victims, node -> seconds.add(comesBack(node, beyond, witness)));
                    System.err.println("round " + round + ": " + victims.size() + " killed behind block " + beyond
                            + ", all back behind block " + witness.newest() + ", " + payers.paid() + " payments");
                }
                paid = payers.paid();
            }
            all(threads, nodes, node -> verify(node, witness));
            double[] sorted =
                    seconds.stream().mapToDouble(Double::doubleValue).sorted().toArray();
            out.figure("chain-kills", sorted.length, "kills");
            out.figure("chain-kills-payments", paid, "payments");
            out.figure("chain-kills-blocks", (double) witness.newest(), "blocks");
            out.figure("chain-kills-back-p50", sorted[sorted.length / 2], "s");
            out.figure("chain-kills-back-p99", sorted[(int) (sorted.length * 0.99)], "s");
            out.figure("chain-kills-back-max", sorted[sorted.length - 1], "s");
            out.figure("chain-kills-violations", witness.violations(), "violations");
            if (witness.violations() > 0) {
                throw new IllegalStateException("violations with seed " + SEED + ", see above");
            }
        }
    }

    /** Most often one, sometimes two, sometimes all. */
    private static List<ChainNode> victims(List<ChainNode> nodes, Random random) {
        List<ChainNode> order = new ArrayList<>(nodes);
        Collections.shuffle(order, random);
        int dice = random.nextInt(10);
        return order.subList(0, dice == 0 ? VALIDATORS : dice < 3 ? 2 : 1);
    }

    /** Starts it again; answers after how many seconds it was where the others are. */
    private static double comesBack(ChainNode node, long beyond, ChainWitness witness) throws Exception {
        node.awaitDeath();
        long start = System.nanoTime();
        URI uri = node.start();
        double answering = (System.nanoTime() - start) / 1e9;
        expectBlock(node, witness.head(node), witness);
        ChainHeads.follow(node, uri, witness);
        if (!witness.awaitAtHead(node, beyond, PATIENCE)) {
            witness.violated(node.name + " is at block " + witness.head(node) + " of " + witness.newest() + " after "
                    + PATIENCE + ": " + status(node) + "\n" + node.lastWords());
        }
        double back = (System.nanoTime() - start) / 1e9;
        System.err.printf("%s answers after %.1f s, is back after %.1f s%n", node.name, answering, back);
        return back;
    }

    private static JsonNode status(ChainNode node) throws IOException, InterruptedException {
        return up(node).call("statemesh_status", "[]");
    }

    private static RpcClient up(ChainNode node) {
        RpcClient rpc = node.rpc();
        if (rpc == null) {
            throw new IllegalStateException(node.name + " is down");
        }
        return rpc;
    }

    /** A node has this block still, as it was. */
    private static void expectBlock(ChainNode node, long number, ChainWitness witness)
            throws IOException, InterruptedException {
        JsonNode block = up(node).call("eth_getBlockByNumber", "[\"0x" + Long.toHexString(number) + "\",false]");
        if (block.isNull()) {
            witness.violated(node.name + " has lost block " + number);
        } else if (number > 0) {
            witness.block(node, number, block.get("hash").textValue());
        }
    }

    /** A node has all blocks and receipts that anybody was shown. */
    static void verify(ChainNode node, ChainWitness witness) throws IOException, InterruptedException {
        long newest = witness.newest();
        if (!witness.awaitHead(node, newest, PATIENCE)) {
            witness.violated(node.name + " has not come to block " + newest);
        }
        Set<String> lost = new HashSet<>(witness.receipts().keySet());
        for (long number = 1; number <= newest; number++) {
            expectBlock(node, number, witness);
            for (JsonNode receipt : up(node).call("eth_getBlockReceipts", "[\"0x" + Long.toHexString(number) + "\"]")) {
                expectReceipt(node, receipt, witness);
                lost.remove(receipt.get("transactionHash").textValue());
            }
        }
        if (!lost.isEmpty()) {
            witness.violated(node.name + " has lost receipts of " + lost);
        }
        Iterator<String> transactions = witness.receipts().keySet().iterator();
        for (int i = 0; i < LOOK_UPS && transactions.hasNext(); i++) {
            String transaction = transactions.next();
            expectReceipt(node, up(node).call("eth_getTransactionReceipt", "[\"" + transaction + "\"]"), witness);
        }
    }

    private static void expectReceipt(ChainNode node, JsonNode receipt, ChainWitness witness) {
        if (receipt.isNull()) {
            witness.violated(node.name + " does not find a transaction that it has in a block");
        } else {
            witness.receipt(
                    node,
                    receipt.get("transactionHash").textValue(),
                    receipt.get("blockHash").textValue());
        }
    }

    /** What is done with a node. */
    interface Work {
        void with(ChainNode node) throws Exception;
    }

    /** Does it with all of them at once. */
    static void all(ExecutorService threads, List<ChainNode> nodes, Work work) throws Exception {
        List<Callable<Void>> works = new ArrayList<>();
        for (ChainNode node : nodes) {
            works.add(() -> {
                work.with(node);
                return null;
            });
        }
        for (Future<Void> each : threads.invokeAll(works)) {
            each.get();
        }
    }
}
