// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.contract;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.client.ChainClient;
import net.statemesh.contracts.Abi;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.evm.Hex;

/**
 * A call that a zone sends for a wallet.
 *
 * @param micros the amount of a signed request, or the total of a leaf
 */
public record RelayedCall(Kind kind, Address wallet, long micros) {
    /** The functions that are relayed. Their first parameters are the zone, the wallet and an amount. */
    public enum Kind {
        DEPOSIT("depositWithAuthorization"),
        WITHDRAWAL_REQUEST("requestWithdrawal"),
        AUTO_CLAIM("setAutoClaim"),
        CLAIM("claim"),
        WITHDRAWAL("withdraw");

        private final String function;

        Kind(String function) {
            this.function = function;
        }

        @Override
        public String toString() {
            return function;
        }
    }

    /** Returns empty if the input calls another function, or names another pot. */
    public static Optional<RelayedCall> parse(Pot pot, Bytes input) {
        return Stream.of(Kind.values())
                .flatMap(kind -> PaymentsContract.ARTIFACT.abi().arguments(kind.function, input).stream()
                        .filter(arguments -> arguments.get("zone").asWord().equals(pot.zone()))
                        .map(arguments -> new RelayedCall(
                                kind,
                                arguments.get("wallet").asAddress(),
                                arguments.at(2).asLong())))
                .findFirst();
    }

    /**
     * Whether the call has taken effect. The zone is not trusted: it could name any successful transaction, including
     * an earlier one of the same request.
     *
     * @param afterBlock the newest block before the zone received the call
     */
    public boolean tookEffect(PaymentsContract payments, JsonNode receipt, long afterBlock) {
        return switch (kind) {
            case DEPOSIT -> logged("Deposited", payments.pot(), receipt, afterBlock);
            case WITHDRAWAL_REQUEST -> logged("WithdrawalRequested", payments.pot(), receipt, afterBlock);
            case AUTO_CLAIM -> logged("AutoClaimSet", payments.pot(), receipt, afterBlock);
            case CLAIM -> payments.account(wallet).claimedMicros() >= micros;
            case WITHDRAWAL -> payments.account(wallet).withdrawnMicros() >= micros;
        };
    }

    private boolean logged(String event, Pot pot, JsonNode receipt, long afterBlock) {
        List<Word> topics = List.of(Abi.hash(event + "(bytes32,address,uint64)"), pot.zone(), wallet.toWord());
        return ChainClient.number(receipt.path("blockNumber")).longValue() > afterBlock
                && receipt.path("logs")
                        .valueStream()
                        .anyMatch(log -> log.path("address")
                                        .asText()
                                        .equalsIgnoreCase(pot.payments().toString())
                                && log.path("topics")
                                        .valueStream()
                                        .map(topic -> Hex.word(topic.asText()))
                                        .toList()
                                        .equals(topics)
                                && ChainClient.number(log.path("data")).equals(BigInteger.valueOf(micros)));
    }
}
