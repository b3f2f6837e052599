// SPDX-License-Identifier: Apache-2.0
package net.statemesh.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.contracts.ContractsV2;
import net.statemesh.contracts.RegistryViews;
import net.statemesh.contracts.StakeViews;
import net.statemesh.contracts.SystemContract;
import net.statemesh.contracts.TowerViews;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;

/**
 * The chain after one block, as one node has it. Whatever is asked of it fits together, however many blocks come meanwhile.
 *
 * @param genesis the hash of the first block, which tells chains apart
 * @param time of the block
 * @param epochEnd at the latest, by the chain's clock
 */
public record ChainState(
        ChainClient node,
        long chainId,
        String genesis,
        long block,
        Instant time,
        long epoch,
        Instant epochEnd,
        Duration epochLength) {

    /** The newest that a node has; one that knows it is behind the others does not count as an answer. */
    public static ChainState at(ChainClient node) {
        JsonNode status = node.call("statemesh_status");
        if (!status.has("genesis") || status.path("behind").asBoolean()) {
            throw new StateMeshException(
                    ChainClientErrors.NO_CHAIN,
                    status.has("genesis")
                            ? "The chain node at '" + node.url() + "' is still catching up."
                            : "The server at '" + node.url() + "' is not a StateMesh chain node.",
                    List.of(),
                    List.of("statemesh chain status --rpc " + node.url()));
        }
        Duration epochLength = Duration.ofMillis(status.path("epochMillis").asLong());
        return new ChainState(
                node,
                status.path("chainId").asLong(),
                status.path("genesis").asText(),
                status.path("block").asLong(),
                Instant.ofEpochSecond(status.path("blockTimeSeconds").asLong()),
                status.path("epoch").asLong(),
                Instant.ofEpochMilli(status.path("epochStartMillis").asLong()).plus(epochLength),
                epochLength);
    }

    /** Its questions fail with {@link ChainClientErrors#NO_TOWERS} on a chain without them. */
    public TowerViews towers() {
        return new TowerViews(input -> {
            Bytes output = tryOut(Address.ZERO, input);
            if (output.isEmpty()) {
                throw new StateMeshException(
                        ChainClientErrors.NO_TOWERS,
                        "The chain at '" + node.url() + "' has no Time Towers.",
                        List.of(
                                "its genesis has no tower contract, so its zones use all their nodes without elections"),
                        List.of("a new zone has a chain with towers: statemesh up --zone NAME"));
            }
            return output;
        });
    }

    /** What the towers' contract would answer a sender; {@link ChainClientErrors#REFUSED} with its error. */
    public Bytes tryOut(Address sender, Bytes input) {
        return tryOut(sender, Word.ZERO, input);
    }

    /** The same for a call with a value. */
    public Bytes tryOut(Address sender, Word valueWei, Bytes input) {
        return call(sender, ContractsV2.TIME_TOWERS, valueWei, input);
    }

    /** Whether version 2 of the system contracts is installed. The account of a contract has a nonce of at least 1. */
    public boolean hasRegistry() {
        return nonce(ContractsV2.REGISTRY.address()) > 0;
    }

    /** This state, or {@link ChainClientErrors#NOT_UPGRADED}. */
    public ChainState requireRegistry() {
        if (!hasRegistry()) {
            throw new StateMeshException(
                    ChainClientErrors.NOT_UPGRADED,
                    "The chain at '" + node.url() + "' still runs version 1 of the system contracts.",
                    List.of(
                            "it upgrades at the end of an epoch, once validators with two thirds of the stake run this release"),
                    List.of("statemesh chain status"));
        }
        return this;
    }

    /** This needs {@link #hasRegistry}. */
    public RegistryViews registry() {
        return new RegistryViews(input -> call(Address.ZERO, ContractsV2.REGISTRY, Word.ZERO, input));
    }

    /** This needs {@link #hasRegistry}. */
    public StakeViews stakes() {
        return new StakeViews(input -> call(Address.ZERO, ContractsV2.STAKING, Word.ZERO, input));
    }

    private Bytes call(Address sender, SystemContract contract, Word valueWei, Bytes input) {
        Map<String, String> call = Map.of(
                "from",
                sender.toString(),
                "to",
                contract.address().toString(),
                "value",
                "0x" + valueWei.toBigInteger().toString(16),
                "input",
                input.toString());
        return Bytes.ofHex(node.call("eth_call", call, tag()).asText());
    }

    public BigInteger balanceWei(Address account) {
        return node.number("eth_getBalance", account.toString(), tag());
    }

    public long nonce(Address account) {
        return node.number("eth_getTransactionCount", account.toString(), tag()).longValue();
    }

    private String tag() {
        return "0x" + Long.toHexString(block);
    }
}
