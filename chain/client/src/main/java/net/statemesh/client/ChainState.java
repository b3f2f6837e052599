// SPDX-License-Identifier: Apache-2.0
package net.statemesh.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.contracts.Attestation;
import net.statemesh.contracts.BondViews;
import net.statemesh.contracts.ContractsV2;
import net.statemesh.contracts.ContractsV3;
import net.statemesh.contracts.RegistryViews;
import net.statemesh.contracts.StakeViews;
import net.statemesh.contracts.SystemContract;
import net.statemesh.contracts.TowerViews;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;

/**
 * A view of the chain at one block. Its queries are blocking requests that all read that block, so they are consistent
 * with each other.
 *
 * @param genesis the hash of block 0, which identifies the chain
 * @param time the block's timestamp
 * @param epochEnd the scheduled end of the epoch, in chain time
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

    /** Returns the node's latest state. Throws {@link ChainClientErrors#NO_CHAIN} if the node is still syncing. */
    public static ChainState at(ChainClient node) {
        JsonNode status = node.call("statemesh_status");
        if (!status.has("genesis") || status.path("behind").asBoolean()) {
            throw new StateMeshException(
                    ChainClientErrors.NO_CHAIN,
                    status.has("genesis")
                            ? "The chain node at '" + node.url() + "' is still catching up."
                            : "The server at '" + node.url() + "' is not a StateMesh chain node.",
                    "statemesh chain status --rpc " + node.url());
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

    /** Returns the tower queries, which throw {@link ChainClientErrors#NO_TOWERS} on a chain without towers. */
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

    /** Simulates a call to the tower contract. A revert throws {@link ChainClientErrors#REFUSED}. */
    public Bytes tryOut(Address sender, Bytes input) {
        return tryOut(sender, Word.ZERO, input);
    }

    public Bytes tryOut(Address sender, Word valueWei, Bytes input) {
        return call(sender, ContractsV2.TIME_TOWERS, valueWei, input);
    }

    /** Returns whether version 2 of the system contracts is installed. A contract account's nonce is at least 1. */
    public boolean hasRegistry() {
        return nonce(ContractsV2.REGISTRY.address()) > 0;
    }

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

    /** Requires {@link #hasRegistry}. */
    public RegistryViews registry() {
        return new RegistryViews(input -> call(Address.ZERO, ContractsV2.REGISTRY, Word.ZERO, input));
    }

    /** Requires {@link #hasRegistry}. */
    public StakeViews stakes() {
        return new StakeViews(input -> call(Address.ZERO, ContractsV2.STAKING, Word.ZERO, input));
    }

    /** Returns whether version 3 of the system contracts is installed, which has application bonds and service attestations. */
    public boolean hasBonds() {
        return nonce(ContractsV3.BONDS.address()) > 0;
    }

    public ChainState requireBonds() {
        if (!hasBonds()) {
            throw new StateMeshException(
                    ChainClientErrors.NOT_UPGRADED,
                    "The chain at '" + node.url()
                            + "' does not run protocol version 3 yet, which bonds and attestations need.",
                    List.of(
                            "it upgrades at the end of an epoch, once validators with two thirds of the stake run this release"),
                    List.of("statemesh chain status"));
        }
        return this;
    }

    /** Requires {@link #hasBonds}. */
    public BondViews bonds() {
        return new BondViews(input -> call(Address.ZERO, ContractsV3.BONDS, Word.ZERO, input));
    }

    /** Returns empty before protocol version 3, when rewards need no attestation. */
    public Optional<Attestation> attestationOf(String zone) {
        return hasBonds() ? Optional.of(registry().attestationOf(zone)) : Optional.empty();
    }

    private Bytes call(Address sender, SystemContract contract, Word valueWei, Bytes input) {
        JsonNode call = Submission.message(sender, Optional.of(contract.address()), valueWei.toBigInteger(), input);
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
