// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.chain;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import net.statemesh.client.ChainClient;
import net.statemesh.contracts.SystemContracts;
import net.statemesh.contracts.Tower;
import net.statemesh.contracts.TowerRules;
import net.statemesh.contracts.TowerViews;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.tower.Operator;
import net.statemesh.tower.TowerConfig;
import net.statemesh.validator.core.ChainRules;
import net.statemesh.validator.core.Protocol;
import net.statemesh.validator.genesis.DevNetwork;
import net.statemesh.validator.genesis.NetworkDescription;
import org.jspecify.annotations.Nullable;

/**
 * Upgrades four validators of a release with protocol version 1, one at a time, while clients pay and a Time Tower proves. An empty node then
 * syncs from the genesis. All five must have the blocks, receipts, balances and tower height that the release reported.
 */
public final class RollingUpgrade {
    private static final int VALIDATORS = 4;
    private static final int HOLDERS = 8;
    private static final SigningKey OPERATOR = SigningKey.of(Word.of(4711));
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final Duration POLL = Duration.ofSeconds(1);

    private final ChainWitness witness = new ChainWitness();
    private final Map<ChainNode, ChainClient> clients = new ConcurrentHashMap<>();
    private final TokenLoad load;
    private final ChainNodes network;
    private final ChainNode first;
    private @Nullable Process tower;

    private RollingUpgrade(ChainNodes network, TokenLoad load) {
        this.network = network;
        this.load = load;
        first = network.validators().getFirst();
    }

    /** The argument is the folder with the jars of the release. */
    public static void main(String[] args) throws Exception {
        NodeJvm release = NodeJvm.ofRelease(Path.of(args[0]));
        TokenLoad load = new TokenLoad(HOLDERS);
        try (ChainNodes network = new ChainNodes(VALIDATORS, release, 0, signers -> description(signers, load))) {
            RollingUpgrade upgrade = new RollingUpgrade(network, load);
            try {
                upgrade.run(release);
            } finally {
                upgrade.stopTower();
            }
        }
    }

    private static NetworkDescription description(List<Address> signers, TokenLoad load) {
        NetworkDescription usual = DevNetwork.of(
                "upgrade", System.currentTimeMillis() / 1000, signers, load.accounts(), List.of(OPERATOR.address()));
        return usual.with(
                new ChainRules(
                        8_000,
                        Long.MAX_VALUE,
                        100_000_000,
                        2_000,
                        100_000_000,
                        usual.rules().minBaseFee(),
                        DevNetwork.coins(1)),
                new NetworkDescription.Towers(
                        512, Word.ONE, new TowerRules(3, 8, 2, 5_000, 5_000, 1, 10, 1_000, 200, Word.ONE, Word.ONE)));
    }

    private void run(NodeJvm release) throws Exception {
        List<ChainNode> nodes = network.validators();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            ChainKills.all(threads, nodes, this::start);
        }
        startTower(release);
        await("proofs on the release", () -> height() >= 2);
        long mark;
        List<BigInteger> before;
        try (ChainPayers payers = new ChainPayers(nodes, witness, load)) {
            mark = status(first).path("block").asLong();
            before = holdings(first, mark);
            upgrade(first, payers);
            startTower(NodeJvm.plain());
            upgrade(nodes.get(1), payers);
            awaitNextEpoch(first);
            require(version() == Protocol.V1, "half of the stake activated the upgrade");
            upgrade(nodes.get(2), payers);
            await("the upgrade", () -> version() == Protocol.LATEST);
            awaitNextEpoch(first);
            require(epoch(nodes.getLast()) < epoch(first), "the outdated node did not stop");
            long height = height();
            require(height >= before.getLast().longValue(), "the tower lost height");
            upgrade(nodes.getLast(), payers);
            await("a proof after the upgrade", () -> height() > height);
        }
        stopTower();
        ChainNode empty = network.follower("empty");
        empty.install(NodeJvm.plain());
        start(empty);
        awaitNextEpoch(empty);
        verify(mark, before);
    }

    private void verify(long mark, List<BigInteger> before) throws IOException, InterruptedException {
        for (ChainNode node : clients.keySet()) {
            ChainKills.verify(node, witness);
            require(
                    holdings(node, mark).equals(before),
                    node.name + " has other balances or another tower height at block " + mark);
            require(status(node).path("validators").size() == VALIDATORS, "a validator was slashed or removed");
        }
        require(witness.violations() == 0, "the nodes have different histories");
        System.out.printf(
                "%d nodes agree on %d blocks and %d receipts. The tower grew from %d to %d.%n",
                clients.size(), witness.newest(), witness.receipts().size(), before.getLast(), height());
    }

    private void upgrade(ChainNode node, ChainPayers payers) throws IOException, InterruptedException {
        node.stop();
        node.install(NodeJvm.plain());
        start(node);
        int paid = payers.paid();
        awaitNextEpoch(node);
        await("payments after the upgrade of " + node.name, () -> payers.paid() > paid);
    }

    private void start(ChainNode node) throws IOException {
        URI rpc = node.start();
        clients.put(node, new ChainClient(rpc.toString()));
        ChainHeads.follow(node, rpc, witness);
    }

    private void startTower(NodeJvm jvm) throws IOException {
        stopTower();
        Path folder = Files.createDirectories(network.description().resolveSibling("tower"));
        Files.writeString(
                folder.resolve(Operator.OPERATOR_KEY), OPERATOR.secret().toString());
        TowerConfig config = new TowerConfig(folder, List.of(client(first).url()), "upgrade", "node", null);
        tower = TowerKills.start(jvm, Files.writeString(folder.resolve("tower.json"), config.toJson()));
    }

    private void stopTower() {
        if (tower != null) {
            tower.destroyForcibly().onExit().join();
        }
    }

    /** The balances of all payers at a block, followed by the tower's height. */
    private List<BigInteger> holdings(ChainNode node, long block) {
        String tag = "0x" + Long.toHexString(block);
        return Stream.concat(
                        load.accounts().stream()
                                .map(account -> client(node).number("eth_getBalance", account.toString(), tag)),
                        Stream.of(BigInteger.valueOf(height(node, tag))))
                .toList();
    }

    private long height() {
        return height(first, "latest");
    }

    private long height(ChainNode node, String tag) {
        String to = SystemContracts.TIME_TOWERS.address().toString();
        TowerViews towers = new TowerViews(input -> Bytes.ofHex(client(node)
                .call("eth_call", Map.of("to", to, "input", input.toString()), tag)
                .asText()));
        return towers.towerOf(OPERATOR.address()).map(Tower::height).orElse(0L);
    }

    private int version() {
        return status(first).path("protocolVersion").asInt();
    }

    private int epoch(ChainNode node) {
        return status(node).path("epoch").asInt();
    }

    private JsonNode status(ChainNode node) {
        return client(node).call("statemesh_status");
    }

    private ChainClient client(ChainNode node) {
        return Objects.requireNonNull(clients.get(node));
    }

    private void awaitNextEpoch(ChainNode node) throws InterruptedException {
        int next = clients.keySet().stream().mapToInt(this::epoch).max().orElseThrow() + 1;
        await("epoch " + next + " on " + node.name, () -> epoch(node) >= next);
    }

    private void await(String what, BooleanSupplier condition) throws InterruptedException {
        System.err.println("Block " + witness.newest() + ": waiting for " + what);
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.getAsBoolean()) {
            require(System.nanoTime() - deadline < 0, "timed out waiting for " + what);
            Thread.sleep(POLL);
        }
    }

    private void require(boolean holds, String problem) {
        if (!holds) {
            throw new IllegalStateException(
                    problem + ": " + clients.keySet().stream().map(this::status).toList());
        }
    }
}
