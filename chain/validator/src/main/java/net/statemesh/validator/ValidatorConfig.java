// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JacksonException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.Json;
import net.statemesh.machine.ListenAddress;
import net.statemesh.validator.gossip.PeerAddress;
import org.jspecify.annotations.Nullable;

/**
 * The JSON configuration of a chain node.
 *
 * @param folder holds its keys and its store
 * @param network the network file, which must be the same on all nodes
 * @param validatorKey file with the key that signs events, created at the first start unless a password file is set;
 *     absent if the node does not validate
 * @param gossipListen {@code address:port} for other nodes; default: all addresses, port 5050
 * @param advertisedHost the host at which other nodes reach it; absent for a node that only dials
 * @param peers bootstrap nodes as {@code ID@HOST:PORT}, through which it discovers others
 * @param rpcListen comma-separated {@code address:port} list for JSON-RPC; default: {@code 127.0.0.1:8545}
 * @param rpcMethods the enabled modules and methods; default: {@link #DEFAULT_METHODS}
 * @param statusListen {@code address:port} for health and metrics; default: disabled
 * @param statesKept how many recent blocks have a readable state; default: all
 * @param epochsKept how many recent epochs other nodes can sync; default: all
 * @param snapshotEpochs the epochs between snapshots of the store; default: no snapshots
 * @param blocksKept how many recent blocks are kept, with their transactions and receipts; default: all
 * @param nextValidatorKey file with the key that takes over when the validator changes its signer
 */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
public record ValidatorConfig(
        Path folder,
        Path network,
        @Nullable Path validatorKey,
        @Nullable String gossipListen,
        @Nullable String advertisedHost,
        List<String> peers,
        @Nullable String rpcListen,
        @Nullable String rpcMethods,
        @Nullable String statusListen,
        long statesKept,
        int epochsKept,
        int snapshotEpochs,
        long blocksKept,
        @Nullable Path nextValidatorKey) {
    /** Excludes tracing, which re-executes blocks on every request. */
    public static final String DEFAULT_METHODS = "eth,net,web3,rpc,txpool,statemesh";

    public ValidatorConfig {
        if (folder == null || network == null) {
            throw wrong((folder == null ? "folder" : "network") + " is missing; it must be a path");
        }
        if (nextValidatorKey != null && (validatorKey == null || validatorKey.equals(nextValidatorKey))) {
            throw wrong("nextValidatorKey is '" + nextValidatorKey + "'; it requires another file in validatorKey");
        }
        peers = peers == null ? List.of() : List.copyOf(peers);
        for (String peer : peers) {
            try {
                PeerAddress.of(peer);
            } catch (IllegalArgumentException e) {
                throw wrong("peers: " + e.getMessage());
            }
        }
        if (statesKept < 0 || epochsKept < 0 || snapshotEpochs < 0 || blocksKept < 0) {
            throw wrong("blocksKept, statesKept, epochsKept and snapshotEpochs must be positive if they are set");
        }
        address("gossipListen", gossipListen, "127.0.0.1:0");
        rpc(rpcListen);
        address("statusListen", statusListen, "127.0.0.1:0");
    }

    public ValidatorConfig(
            Path folder,
            Path network,
            @Nullable Path validatorKey,
            @Nullable String gossipListen,
            @Nullable String advertisedHost,
            List<String> peers,
            @Nullable String rpcListen,
            @Nullable String rpcMethods,
            @Nullable String statusListen,
            long statesKept,
            int epochsKept,
            int snapshotEpochs,
            long blocksKept) {
        this(
                folder,
                network,
                validatorKey,
                gossipListen,
                advertisedHost,
                peers,
                rpcListen,
                rpcMethods,
                statusListen,
                statesKept,
                epochsKept,
                snapshotEpochs,
                blocksKept,
                null);
    }

    /** A node that keeps all blocks. */
    public ValidatorConfig(
            Path folder,
            Path network,
            @Nullable Path validatorKey,
            @Nullable String gossipListen,
            @Nullable String advertisedHost,
            List<String> peers,
            @Nullable String rpcListen,
            @Nullable String rpcMethods,
            @Nullable String statusListen,
            long statesKept,
            int epochsKept,
            int snapshotEpochs) {
        this(
                folder,
                network,
                validatorKey,
                gossipListen,
                advertisedHost,
                peers,
                rpcListen,
                rpcMethods,
                statusListen,
                statesKept,
                epochsKept,
                snapshotEpochs,
                0);
    }

    /** The slashing-protection record is beside the key. For a key in a read-only directory, such as a mounted secret, it is in the node's folder. */
    Path recordBeside() {
        return recordBeside(validatorKey, "validator.key");
    }

    Path nextRecordBeside() {
        return recordBeside(nextValidatorKey, "next-validator.key");
    }

    private Path recordBeside(@Nullable Path key, String nameInFolder) {
        return key != null && Files.isWritable(key.toAbsolutePath().resolveSibling("."))
                ? key
                : folder.resolve(nameInFolder);
    }

    InetSocketAddress gossip() {
        return address("gossipListen", gossipListen, "0.0.0.0:5050");
    }

    List<InetSocketAddress> rpc() {
        return rpc(rpcListen);
    }

    private static List<InetSocketAddress> rpc(@Nullable String text) {
        String usual = "127.0.0.1:8545";
        return Stream.of((text == null ? usual : text).split(",", -1))
                .map(each -> address("rpcListen", each.strip(), usual))
                .toList();
    }

    @Nullable
    InetSocketAddress status() {
        return statusListen == null ? null : address("statusListen", statusListen, "127.0.0.1:0");
    }

    private static InetSocketAddress address(String field, @Nullable String text, String otherwise) {
        return ListenAddress.parse(text == null ? otherwise : text)
                .orElseThrow(
                        () -> wrong(field + " is '" + text + "'; it must be address:port, for example " + otherwise));
    }

    public static ValidatorConfig read(Path file) {
        try {
            return Json.configuration().readValue(Files.readAllBytes(file), ValidatorConfig.class);
        } catch (JacksonException e) {
            if (e.getCause() instanceof StateMeshException wrong) {
                throw wrong;
            }
            throw wrong("'" + file + "': " + e.getOriginalMessage());
        } catch (IOException e) {
            throw wrong("'" + file + "': " + e);
        }
    }

    public String toJson() {
        return Json.indented(Json.configuration(), this);
    }

    private static StateMeshException wrong(String sentence) {
        return new StateMeshException(
                ValidatorErrors.BAD_CONFIG,
                "The configuration of the chain node is invalid: " + sentence,
                List.of(),
                List.of("correct it: docs/chain/chain.md lists all fields"));
    }
}
