// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.chain;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.client.ChainClient;
import net.statemesh.client.ChainState;
import net.statemesh.launcher.control.ControlProgress;
import net.statemesh.launcher.down.Folders;
import net.statemesh.validator.ValidatorErrors;
import org.jspecify.annotations.Nullable;

/** Reaches the chain of a network file from a machine that runs no chain node. */
public final class NetworkConnection implements Closeable {
    private final SharedNetwork network;
    private final Path scratch;
    private final ControlProgress progress;
    private @Nullable InitialSync sync;

    /** A temporary full node keeps its store in {@code scratch}, which outlasts only a killed command. */
    public NetworkConnection(Path file, Path scratch, ControlProgress progress) {
        this.network = SharedNetwork.read(file);
        this.scratch = scratch;
        this.progress = progress;
    }

    /** Uses {@code rpc} if it is given. Otherwise it tries the file's URLs, and then syncs from the file's peers. */
    public ChainClient open(Optional<String> rpc) throws IOException, InterruptedException {
        if (rpc.isPresent()) {
            return checked(rpc.get());
        }
        List<String> problems = new ArrayList<>();
        for (String url : network.access().rpc()) {
            try {
                return checked(url);
            } catch (StateMeshException e) {
                problems.add(e.sentence());
                problems.addAll(e.evidence());
            }
        }
        network.unreachable().ifPresent(ofPeers -> {
            problems.addAll(ofPeers);
            throw new StateMeshException(
                    ValidatorErrors.CANNOT_JOIN,
                    "No node of the network in '" + network.file() + "' can be reached.",
                    problems,
                    List.of("allow outgoing connections to them, or name a chain node that you trust: --rpc URL"));
        });
        Files.createDirectories(scratch);
        sync = new InitialSync(network, scratch.resolve(network.description().chainId() + "-" + network.genesis()));
        return sync.awaitHead(progress);
    }

    private ChainClient checked(String url) {
        ChainState chain = ChainState.at(new ChainClient(url));
        if (chain.chainId() != network.description().chainId()
                || !chain.genesis().equals(network.genesis().toString())) {
            throw SharedNetwork.refused(
                    "The node at '" + url + "' follows another chain than the one in '" + network.file() + "'.",
                    "use a node of the network " + network.description().name());
        }
        return chain.node();
    }

    @Override
    public void close() throws IOException {
        if (sync != null) {
            sync.close();
            Folders.deleteTree(scratch);
        }
    }
}
