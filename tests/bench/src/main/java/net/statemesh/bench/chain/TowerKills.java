// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.chain;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import net.statemesh.bench.Benchmark;
import net.statemesh.bench.Figures;
import net.statemesh.client.ChainState;
import net.statemesh.client.TowerRegistry;
import net.statemesh.contracts.Tower;
import net.statemesh.contracts.TowerRules;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.tower.Operator;
import net.statemesh.tower.TowerConfig;
import net.statemesh.validator.core.ChainRules;
import net.statemesh.validator.genesis.DevNetwork;
import net.statemesh.validator.genesis.NetworkDescription;

/**
 * Kills a Tower Service again and again: while it starts, computes, writes and hands in. Every height has to be accepted once and paid for once, and
 * the service has to go on by itself.
 */
public final class TowerKills implements Benchmark {
    private static final int KILLS = Integer.getInteger("statemesh.bench.tower.kills", 200);
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final Duration LOOKS = Duration.ofMillis(250);
    private static final int SLOT_MILLIS = 1_000;

    @Override
    public String name() {
        return "tower-kills";
    }

    @Override
    public void run(Figures out) throws Exception {
        SigningKey key = SigningKey.of(Word.of(4711));
        try (ChainNodes network =
                new ChainNodes(1, NodeJvm.plain(), 0, validators -> quick(validators, key.address()))) {
            List<String> rpc = List.of(network.validators().getFirst().start().toString());
            Path folder = Files.createDirectory(network.description().resolveSibling("tower"));
            Files.writeString(
                    folder.resolve(Operator.OPERATOR_KEY), key.secret().toString());
            Path config = Files.writeString(
                    folder.resolve("tower.json"), new TowerConfig(folder, rpc, "bench", "node", null).toJson());
            TowerRegistry registry = new TowerRegistry(rpc);
            LongSupplier height = () -> height(registry.now(), key.address());
            NodeJvm jvm = NodeJvm.writing(folder.resolve("aot"), TowerMain.class);
            Process rehearsal = start(jvm, config);
            try {
                awaitProof(rehearsal, config, height);
            } finally {
                rehearsal.destroy();
                rehearsal.waitFor();
            }
            Random random = new Random(1);
            for (int kill = 1; kill <= KILLS; kill++) {
                liveAndDie(start(jvm.reading(), config), config, height, random);
                System.err.println("kill " + kill + " at height " + height.getAsLong());
            }
            out.figure("tower-kills", KILLS, "kills");
            verify(registry.now(), key.address(), out);
        }
    }

    private static NetworkDescription quick(List<Address> validators, Address operator) {
        NetworkDescription usual =
                DevNetwork.of("tower-kills", System.currentTimeMillis() / 1000, validators, List.of(operator));
        return usual.with(
                new ChainRules(
                        20_000,
                        Long.MAX_VALUE,
                        100_000_000,
                        500,
                        100_000_000,
                        usual.rules().minBaseFee(),
                        Word.ONE),
                new NetworkDescription.Towers(
                        512,
                        Word.ONE,
                        new TowerRules(
                                SLOT_MILLIS / 1000, 8, 6, 5_000, 5_000, 1, 10, 1_000, 5_000, Word.ONE, Word.ONE)));
    }

    /** One life in four ends whether it has done anything or not. */
    private static void liveAndDie(Process service, Path config, LongSupplier height, Random random)
            throws IOException, InterruptedException {
        try {
            if (random.nextInt(4) > 0) {
                awaitProof(service, config, height);
            }
            Thread.sleep(random.nextInt(SLOT_MILLIS));
        } finally {
            service.destroyForcibly().waitFor();
        }
    }

    static Process start(NodeJvm jvm, Path config) throws IOException {
        return new ProcessBuilder(jvm.command(TowerMain.class, config.toString()))
                .redirectErrorStream(true)
                .redirectOutput(config.resolveSibling("log").toFile())
                .start();
    }

    private static void awaitProof(Process service, Path config, LongSupplier height)
            throws IOException, InterruptedException {
        long before = height.getAsLong();
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (height.getAsLong() == before) {
            if (!service.isAlive() || System.nanoTime() - deadline > 0) {
                throw new IllegalStateException(
                        "the tower stays at height " + before + ":\n" + Files.readString(config.resolveSibling("log")));
            }
            Thread.sleep(LOOKS);
        }
    }

    private static long height(ChainState chain, Address operator) {
        return chain.towers().towerOf(operator).map(Tower::height).orElse(0L);
    }

    private static void verify(ChainState chain, Address operator, Figures out) {
        long height = height(chain, operator);
        Word accepted =
                Keccak256.hash("ProofAccepted(address,uint32,uint32,uint256)".getBytes(StandardCharsets.US_ASCII));
        List<Long> heights = chain.node()
                .call(
                        "eth_getLogs",
                        Map.of(
                                "fromBlock",
                                "0x0",
                                "toBlock",
                                "0x" + Long.toHexString(chain.block()),
                                "topics",
                                List.of(accepted.toString())))
                .valueStream()
                .map(log -> Word.read(Bytes.ofHex(log.path("data").asText()).shared(), 0)
                        .w0())
                .toList();
        long wasted = chain.nonce(operator) - 1 - height;
        out.figure("tower-kills-height", (double) height, "proofs");
        out.figure("tower-kills-wasted", (double) wasted, "transactions");
        if (wasted != 0
                || !heights.equals(LongStream.rangeClosed(1, height).boxed().toList())) {
            throw new IllegalStateException("heights were lost or handed in twice: " + heights);
        }
    }
}
