// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge.route;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import net.statemesh.client.ChainClient;
import net.statemesh.contracts.Abi;
import net.statemesh.contracts.AbiValues;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.contract.Token;
import net.statemesh.payments.evm.Artifact;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Contract;
import net.statemesh.payments.evm.Hex;
import org.jspecify.annotations.Nullable;

/** One end of a route, as one node reports it. */
public record Gateway(Route.End end, Contract contract) {
    static final Artifact VAULT = Artifact.load(Gateway.class, "Vault");
    static final Artifact MINTER = Artifact.load(Gateway.class, "Minter");
    private static final String SENT =
            Abi.hash("Sent(uint64,address,address,uint64,bytes32)").toString();
    private static final List<String> ACCEPTED = List.of(
            Abi.hash("Completed(uint64,address,uint64,bytes32)").toString(),
            Abi.hash("Delayed(uint64,address,uint64,bytes32,uint256)").toString());

    /**
     * A transfer that this end has paid or delayed.
     *
     * @param message the contract's struct, because a forged ID need not fit into a {@link Transfer}
     */
    public record Accepted(List<Object> message, long block, Word transaction) {
        static Accepted ofLog(JsonNode log) {
            ByteBuffer data =
                    ByteBuffer.wrap(Bytes.ofHex(log.path("data").asText()).shared());
            return new Accepted(
                    List.of(
                            ChainClient.number(log.path("topics").path(1)),
                            Address.of(Word.read(data)),
                            Word.read(data).toBigInteger(),
                            Word.read(data)),
                    ChainClient.number(log.path("blockNumber")).longValueExact(),
                    Word.ofHex(log.path("transactionHash").asText()));
        }
    }

    /**
     * The state in one block.
     *
     * @param backed whether the vault's balance, or the stablecoin's supply, agrees with the totals
     */
    public record Status(
            Address remote,
            boolean paused,
            boolean backed,
            int threshold,
            long sentCount,
            long sentMicros,
            long receivedMicros,
            long hourlyLeftMicros,
            long dailyLeftMicros,
            Word policyHash) {}

    public static Gateway of(Route route, Route.End end, Chain chain) {
        return new Gateway(end, new Contract(chain, end.gateway(), end.equals(route.home()) ? MINTER : VAULT));
    }

    public Chain chain() {
        return contract.chain();
    }

    public Token token() {
        return new Token(chain(), end.token());
    }

    public Gateway atBlock(long number) {
        return on(chain().atBlock(number));
    }

    public Gateway finalized() {
        return on(chain().finalized());
    }

    public Status status() {
        AbiValues all = contract.view("status");
        return new Status(
                all.get("remote").asAddress(),
                all.get("paused").asBoolean(),
                all.get("backed").asBoolean(),
                all.get("threshold").asInt(),
                all.get("sentCount").asLong(),
                all.get("sent").asLong(),
                all.get("received").asLong(),
                all.get("hourlyLeft").asLong(),
                all.get("dailyLeft").asLong(),
                all.get("policyHash").asWord());
    }

    /** Zero in a block before the deployment, such as the finalized block of a new route. */
    public long sentCount() {
        Bytes output = chain().simulate(Address.ZERO, contract.call("sentCount"));
        return new BigInteger(1, output.shared()).longValueExact();
    }

    public long nextIncomplete(long fromId) {
        return contract.view("nextIncomplete", fromId).asLong();
    }

    /** When the delay of a large transfer ends, or zero if it has not started. */
    public long readyAt(Transfer transfer) {
        return contract.view("readyAt", transfer.struct()).asLong();
    }

    public Call complete(Transfer transfer, Bytes signatures) {
        return contract.call("complete", transfer.struct(), signatures);
    }

    /** The transfers that were sent in a range of blocks, including both ends. */
    public List<Transfer> sent(long fromBlock, long toBlock) {
        return transfersIn(logs(List.of(List.of(SENT)), fromBlock, toBlock));
    }

    /** The transfers that one account has sent in a range of blocks, oldest first. */
    public List<Transfer> sentBy(Address sender, long fromBlock, long toBlock) {
        return transfersIn(
                logs(Arrays.asList(List.of(SENT), null, List.of(sender.toWord().toString())), fromBlock, toBlock));
    }

    public List<Accepted> accepted(long fromBlock, long toBlock) {
        return logs(List.of(ACCEPTED), fromBlock, toBlock)
                .valueStream()
                .map(Accepted::ofLog)
                .toList();
    }

    public boolean hasSent(Accepted accepted) {
        return contract.view("hasSent", accepted.message()).asBoolean();
    }

    public List<Transfer> transfersIn(JsonNode logs) {
        return logs.valueStream()
                .filter(log -> log.path("address")
                                .asText()
                                .equalsIgnoreCase(end.gateway().toString())
                        && log.path("topics").path(0).asText().equals(SENT)
                        && !log.path("removed").asBoolean())
                .map(Transfer::ofLog)
                .toList();
    }

    private JsonNode logs(List<? extends @Nullable List<String>> topics, long fromBlock, long toBlock) {
        return chain().request(
                        "eth_getLogs",
                        Map.of(
                                "address",
                                end.gateway().toString(),
                                "fromBlock",
                                Hex.quantity(fromBlock),
                                "toBlock",
                                Hex.quantity(toBlock),
                                "topics",
                                topics));
    }

    private Gateway on(Chain chain) {
        return new Gateway(end, new Contract(chain, contract.address(), contract.artifact()));
    }
}
