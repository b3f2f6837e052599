// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.chain;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.statemesh.client.KeyFile;
import net.statemesh.evm.type.Address;
import net.statemesh.machine.FreePorts;
import net.statemesh.validator.ValidatorConfig;
import net.statemesh.validator.genesis.NetworkDescription;
import net.statemesh.validator.genesis.NetworkFile;
import net.statemesh.validator.gossip.NodeKey;
import org.jspecify.annotations.Nullable;

/** The folders of a network on loopback, whose nodes are started one by one. */
final class ChainNodes implements AutoCloseable {
    private static final String LOOPBACK = "127.0.0.1";

    private final Path folder;
    private final Path description;
    private final List<String> peers;
    private final NodeJvm jvm;
    private final int snapshotEpochs;
    private final List<ChainNode> all = new CopyOnWriteArrayList<>();

    /**
     * @param snapshotEpochs after how many epochs validators make a snapshot; 0: never
     * @param network describes it, given its validators' accounts
     */
    ChainNodes(int validators, NodeJvm jvm, int snapshotEpochs, Function<List<Address>, NetworkDescription> network)
            throws IOException {
        this.jvm = jvm;
        this.snapshotEpochs = snapshotEpochs;
        Runtime.getRuntime().addShutdownHook(new Thread(() -> all.forEach(ChainNode::kill)));
        folder = Files.createTempDirectory("statemesh-chain-nodes");
        description = folder.resolve("network.json");
        List<Path> folders = IntStream.range(0, validators)
                .mapToObj(i -> folder.resolve("validator-" + i))
                .toList();
        List<Integer> ports = FreePorts.several(validators);
        peers = IntStream.range(0, validators)
                .mapToObj(i -> NodeKey.in(folders.get(i)).id() + "@" + LOOPBACK + ":" + ports.get(i))
                .toList();
        Files.writeString(
                description,
                NetworkFile.toJson(network.apply(folders.stream()
                        .map(each -> KeyFile.readOrMake(key(each)).address())
                        .toList())));
        for (int i = 0; i < validators; i++) {
            all.add(node(folders.get(i), key(folders.get(i)), LOOPBACK + ":" + ports.get(i)));
        }
    }

    static Path key(Path node) {
        return node.resolve("validator.key");
    }

    Path description() {
        return description;
    }

    List<ChainNode> validators() {
        return List.copyOf(all.subList(0, peers.size()));
    }

    /** Processor time of all nodes so far. */
    Duration cpu() {
        return all.stream().map(ChainNode::cpu).reduce(Duration.ZERO, Duration::plus);
    }

    /** One that only follows, with an empty folder. */
    ChainNode follower(String name) throws IOException {
        ChainNode node = node(Files.createDirectory(folder.resolve(name)), null, LOOPBACK + ":0");
        all.add(node);
        return node;
    }

    private ChainNode node(Path own, @Nullable Path key, String gossip) throws IOException {
        Path config = own.resolve("validator.json");
        String advertised = key == null ? null : LOOPBACK;
        ValidatorConfig settings = new ValidatorConfig(
                own,
                description,
                key,
                gossip,
                advertised,
                peers,
                LOOPBACK + ":0",
                null,
                null,
                0,
                0,
                key == null ? 0 : snapshotEpochs);
        Files.writeString(config, settings.toJson());
        return new ChainNode(own.getFileName().toString(), config, jvm);
    }

    @Override
    public void close() throws IOException {
        all.forEach(ChainNode::kill);
        all.forEach(ChainNode::awaitDeath);
        if (Boolean.getBoolean("statemesh.bench.chain.keep")) {
            System.err.println("kept " + folder);
            return;
        }
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path each : files.sorted((a, b) -> b.compareTo(a)).toList()) {
                Files.delete(each);
            }
        }
    }
}
