// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator;

import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.client.KeyFile;
import net.statemesh.daemon.Metrics;
import net.statemesh.daemon.StatusPages;
import net.statemesh.ledger.RefusedGenesisException;
import net.statemesh.ledger.WrongChainException;
import net.statemesh.machine.Parts;
import net.statemesh.validator.core.Network;
import net.statemesh.validator.core.Pace;
import net.statemesh.validator.genesis.NetworkFile;
import net.statemesh.validator.gossip.PeerAddress;
import net.statemesh.validator.node.NodeBackend;
import net.statemesh.validator.node.NodeFigures;
import net.statemesh.validator.node.NodeSettings;
import net.statemesh.validator.node.NodeStatus;
import net.statemesh.validator.node.UnusableSigningLogException;
import net.statemesh.validator.node.ValidatorNode;
import net.statemesh.validator.rpc.Dispatcher;
import net.statemesh.validator.rpc.RpcServer;

/**
 * A chain node together with its JSON-RPC server and its status endpoints. It runs from {@link #start} until
 * {@link #close}; a failure of the core does not close it.
 */
public final class ValidatorProcess implements AutoCloseable {
    /** The {@code /readyz} message of a healthy node that is still syncing. */
    public static final String CATCHING_UP = "catching up";

    private static final String VERSION = "StateMesh/0.1.0/java";

    private final Parts parts = new Parts();
    private final ValidatorNode node;
    private final RpcServer rpc;

    private ValidatorProcess(ValidatorConfig config) throws IOException, WrongChainException {
        Network network = network(config);
        try {
            node = parts.keep(ValidatorNode.start(new NodeSettings(
                    config.folder(),
                    network,
                    ValidatorKeys.current(config, System.getenv(KeyFile.PASSWORD_FILE_VARIABLE) != null),
                    config.gossip(),
                    config.advertisedHost(),
                    config.peers().stream().map(PeerAddress::of).toList(),
                    Pace.DEFAULT,
                    config.statesKept() == 0 ? Long.MAX_VALUE : config.statesKept(),
                    config.epochsKept() == 0 ? Integer.MAX_VALUE : config.epochsKept(),
                    config.snapshotEpochs(),
                    config.blocksKept() == 0 ? Long.MAX_VALUE : config.blocksKept(),
                    config.recordBeside(),
                    ValidatorKeys.next(config))));
            NodeBackend backend = new NodeBackend(node);
            String methods = config.rpcMethods();
            Dispatcher dispatcher = new Dispatcher(
                    backend,
                    network.genesis().chainId(),
                    VERSION,
                    Dispatcher.allowed(methods == null ? ValidatorConfig.DEFAULT_METHODS : methods));
            rpc = parts.keep(new RpcServer(dispatcher, backend, config.rpc()));
            InetSocketAddress status = config.status();
            if (status != null) {
                Metrics metrics = parts.keep(new Metrics(new NodeFigures(node, dispatcher, rpc)));
                Map<String, Supplier<StatusPages.Page>> pages = new HashMap<>();
                pages.put(Metrics.PATH, metrics::page);
                pages.put("/readyz", () -> readiness(node.status()));
                parts.keep(StatusPages.start(status, pages));
            }
        } catch (IOException | WrongChainException | RuntimeException e) {
            parts.close();
            throw e;
        }
    }

    /**
     * Checks the file fully only before a store is created from it, so that a check that a later release adds cannot
     * lock an existing chain out.
     */
    private static Network network(ValidatorConfig config) {
        if (Files.exists(config.folder().resolve(ValidatorNode.STORE))) {
            return NetworkFile.read(config.network()).network();
        }
        Network network = NetworkFile.readChecked(config.network()).network();
        NetworkFiles.genesisHash(config.network(), network);
        return network;
    }

    /** A rejected event alone does not make the node unready, because its sender may be at fault. */
    static StatusPages.Page readiness(NodeStatus status) {
        String trouble = status.trouble();
        String text = trouble != null ? trouble : status.isBehind() ? CATCHING_UP : "ok";
        String disagreement = status.disagreement();
        return StatusPages.Page.verdict(
                text.equals("ok"), disagreement == null ? text : text + "\nrefused: " + disagreement);
    }

    public static ValidatorProcess start(ValidatorConfig config) {
        try {
            return new ValidatorProcess(config);
        } catch (UnusableSigningLogException e) {
            throw new StateMeshException(
                    ValidatorErrors.BAD_SIGNING_RECORD,
                    "The validator's slashing-protection record cannot be used.",
                    List.of("" + e.getMessage()),
                    List.of(e.remedy()));
        } catch (RefusedGenesisException e) {
            throw NetworkFile.refused(config.network(), e);
        } catch (IOException | WrongChainException e) {
            throw new StateMeshException(
                    ValidatorErrors.BAD_STORE,
                    "The chain node cannot start in '" + config.folder() + "'.",
                    List.of("" + e.getMessage()),
                    e instanceof BindException || e.getCause() instanceof BindException
                            ? List.of(
                                    "stop the process that uses the port, or set another port in gossipListen, rpcListen or statusListen")
                            : List.of(
                                    "stop the process that uses the folder, or configure another folder",
                                    "use the network file with which this chain was created"));
        }
    }

    public InetSocketAddress rpc() {
        return rpc.address();
    }

    public ValidatorNode node() {
        return node;
    }

    /** Completes exceptionally if the core fails. The process must then restart. */
    public CompletableFuture<Void> failure() {
        return node.failure();
    }

    @Override
    public void close() {
        parts.close();
    }
}
