// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.Ledger;
import net.statemesh.ledger.RefusedGenesisException;
import net.statemesh.ledger.WrongChainException;
import net.statemesh.ledger.store.InMemoryStore;
import net.statemesh.machine.AtomicFile;
import net.statemesh.validator.core.Network;
import net.statemesh.validator.core.Recovery;
import net.statemesh.validator.genesis.NetworkAccess;
import net.statemesh.validator.genesis.NetworkDescription;
import net.statemesh.validator.genesis.NetworkFile;
import net.statemesh.validator.node.ValidatorNode;

/** Creates, checks and amends network files. */
public final class NetworkFiles {
    private NetworkFiles() {}

    /** Executes the genesis in memory, so that the system contracts check their settings, and returns its hash. */
    public static Word genesisHash(Path file, NetworkDescription description) {
        return genesisHash(file, description.network());
    }

    static Word genesisHash(Path file, Network network) {
        try {
            return Ledger.open(new InMemoryStore(), ValidatorNode.engine(network), network.genesis())
                    .head()
                    .hash();
        } catch (RefusedGenesisException e) {
            throw NetworkFile.refused(file, e);
        } catch (WrongChainException e) {
            throw new IllegalStateException("an empty store has no chain", e);
        }
    }

    /** How many founders may fail, whichever they are, without halting the chain. */
    public static int toleratedFailures(NetworkDescription network) {
        List<BigInteger> stakes = network.founders().stream()
                .map(each -> each.stakeWei().toBigInteger())
                .sorted(Comparator.reverseOrder())
                .toList();
        BigInteger margin = stakes.stream().reduce(BigInteger.ZERO, BigInteger::add);
        int failures = 0;
        for (BigInteger stake : stakes) {
            margin = margin.subtract(stake.multiply(BigInteger.valueOf(3)));
            failures += margin.signum() > 0 ? 1 : 0;
        }
        return failures;
    }

    /**
     * Returns a recovery that continues a halted chain without the removed validators. {@code status} is the halted
     * node's {@code statemesh_status}.
     */
    public static Recovery recovery(Path file, NetworkDescription network, JsonNode status, List<Long> removed) {
        if (!genesisHash(file, network).toString().equals(status.path("genesis").asText())) {
            throw refused("'" + file + "' describes another chain than the node's", "pass the node's own network file");
        }
        if (!status.path("halted").asBoolean()) {
            throw refused("the node does not report a halt", "statemesh chain status");
        }
        if (status.path("behind").asBoolean()) {
            throw refused(
                    "a peer reports a longer chain than this node's", "use the node with the highest block: --rpc URL");
        }
        List<Long> elected = status.path("validators")
                .valueStream()
                .map(each -> each.path("id").asLong())
                .sorted()
                .toList();
        if (!elected.containsAll(removed) || removed.containsAll(elected)) {
            throw refused(
                    "--remove is " + removed + "; it must name some, but not all, of the validators " + elected,
                    "statemesh chain validators");
        }
        long block = status.path("block").asLong();
        if (network.recoveries().stream().anyMatch(each -> each.block() >= block)) {
            throw refused(
                    "'" + file + "' already has a recovery at block " + block + " or later",
                    "restart the node with this file");
        }
        return new Recovery(block, status.path("blockHash").asText(), removed);
    }

    private static StateMeshException refused(String problem, String next) {
        return new StateMeshException(
                ValidatorErrors.BAD_RECOVERY, "The recovery was not added.", List.of(problem), List.of(next));
    }

    /** Keeps the peers and the billing terms of an existing file. */
    public static void write(Path file, NetworkDescription network) {
        write(file, network, Files.exists(file) ? NetworkFile.readAccess(file) : NetworkAccess.NONE);
    }

    /** Replaces the file atomically. It holds no secrets, and the node's own user has to read it. */
    public static void write(Path file, NetworkDescription network, NetworkAccess access) {
        try {
            AtomicFile.replace(
                    file,
                    (NetworkFile.toJson(network, access) + "\n").getBytes(StandardCharsets.UTF_8),
                    AtomicFile.READABLE_BY_ALL);
        } catch (IOException e) {
            throw new StateMeshException(
                    ValidatorErrors.BAD_NETWORK,
                    "The network file '" + file + "' cannot be written.",
                    List.of(e.toString()),
                    List.of("use an existing directory that you may write to"));
        }
    }
}
