// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.chain;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.client.ChainClient;
import net.statemesh.launcher.control.ControlProgress;
import net.statemesh.launcher.person.StepReporter;
import net.statemesh.machine.AtomicFile;
import net.statemesh.validator.ValidatorConfig;
import net.statemesh.validator.ValidatorErrors;
import net.statemesh.validator.ValidatorProcess;
import net.statemesh.validator.node.NodeStatus;

/** A full node inside a command. It lets a new zone check and change the registry before it has a service, without trusting another node. */
final class InitialSync implements AutoCloseable {
    private static final String STEP = "chain";
    private static final long STATES_KEPT = 10_000;
    private static final Duration POLL = Duration.ofMillis(250);
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(10);

    /** How much longer than the interval of empty blocks the latest block may be ago. */
    private static final Duration MAX_LAG = Duration.ofMinutes(1);

    /** The command reports the node's state itself. The field keeps the logger and its level alive. */
    private static final Logger NODE_LOG = Logger.getLogger("net.statemesh.validator");

    private final SharedNetwork network;
    private final ValidatorProcess process;

    /** The peers' highest block at the previous poll. A busy chain is always a little ahead of the latest one. */
    private long target;

    InitialSync(SharedNetwork network, Path folder) throws IOException {
        NODE_LOG.setLevel(Level.SEVERE);
        this.network = network;
        AtomicFile.makeFolder(folder);
        process = ValidatorProcess.start(new ValidatorConfig(
                folder,
                network.file(),
                null,
                "127.0.0.1:0",
                null,
                network.access().peers(),
                "127.0.0.1:0",
                null,
                null,
                STATES_KEPT,
                0,
                0));
    }

    /** Waits for as long as the node makes progress, and returns its client once it has a recent block. */
    ChainClient awaitHead(ControlProgress progress) throws InterruptedException {
        ChainClient client = new ChainClient("http://127.0.0.1:" + process.rpc().getPort());
        StepReporter reporter =
                new StepReporter(progress.waiting(), progress.finished(), STEP.length(), POLL, REPORT_INTERVAL);
        Optional<String> missing;
        BigInteger before;
        do {
            before = client.number("eth_blockNumber");
            missing = reporter.await(STEP, progress.timeout(), () -> missing(client.call("statemesh_status")));
        } while (missing.isPresent() && !client.number("eth_blockNumber").equals(before));
        if (missing.isPresent()) {
            NodeStatus status = process.node().status();
            throw new StateMeshException(
                    ValidatorErrors.CANNOT_JOIN,
                    "This machine cannot catch up with the network in '" + network.file() + "'.",
                    Stream.of(missing.get(), status.trouble(), status.disagreement())
                            .filter(Objects::nonNull)
                            .toList(),
                    List.of(
                            "compare the file, including its chainId, with a founder's copy",
                            "check that the chain is not halted, and that a peer keeps all epochs"));
        }
        progress.done(
                STEP,
                "verified the network " + network.description().name() + " up to block "
                        + client.number("eth_blockNumber"));
        return client;
    }

    private Optional<String> missing(JsonNode status) {
        long block = status.path("block").asLong();
        long highest = process.node().status().highestBlock();
        Instant time = Instant.ofEpochSecond(status.path("blockTimeSeconds").asLong());
        boolean isRecent = time.plus(MAX_LAG)
                .plusMillis(network.description().rules().emptyBlockMillis())
                .isAfter(Instant.now());
        boolean hasReachedTarget = target > 0 && block >= target;
        target = highest;
        return hasReachedTarget && isRecent && !status.path("behind").asBoolean()
                ? Optional.empty()
                : Optional.of("it has verified block " + block + " of " + highest + ", from " + time);
    }

    @Override
    public void close() {
        process.close();
    }
}
