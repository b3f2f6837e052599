// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.contract;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;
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
        WITHDRAWAL("withdraw"),
        LIMIT("setLimit");

        private final String function;

        Kind(String function) {
            this.function = function;
        }

        @Override
        public String toString() {
            return function;
        }
    }

    /** Returns the functions that are relayed for a pot. The settler of a second-version pot pays withdrawals by itself. */
    public static List<Kind> kindsOf(Pot pot) {
        return Stream.of(Kind.values())
                .filter(kind -> kind != (pot.version() == 2 ? Kind.WITHDRAWAL : Kind.LIMIT))
                .toList();
    }

    /** Returns empty if the input calls another function, or names another pot. */
    public static Optional<RelayedCall> parse(Pot pot, Bytes input) {
        return kindsOf(pot).stream()
                .flatMap(kind -> PaymentsContract.artifactOf(pot).abi().arguments(kind.function, input).stream()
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
        // The second version reduces a request to the balance, and a claim to the pool.
        boolean mayBeReduced = payments.pool().isPresent();
        Function<String, LongStream> logged = event -> logged(event, payments.pot(), receipt, afterBlock);
        return switch (kind) {
            case DEPOSIT -> logged.apply("Deposited").anyMatch(amount -> amount == micros);
            case WITHDRAWAL_REQUEST ->
                logged.apply("WithdrawalRequested")
                        .anyMatch(amount -> amount == micros || (mayBeReduced && amount < micros && amount > 0));
            case AUTO_CLAIM -> logged.apply("AutoClaimSet").anyMatch(amount -> amount == micros);
            case LIMIT -> logged.apply("LimitSet").anyMatch(amount -> amount == micros);
            case CLAIM ->
                payments.account(wallet).claimedMicros() >= micros
                        || (mayBeReduced && logged.apply("Claimed").findAny().isPresent());
            case WITHDRAWAL -> payments.account(wallet).withdrawnMicros() >= micros;
        };
    }

    /** Returns the amounts of the wallet's events of one kind in a receipt. */
    private LongStream logged(String event, Pot pot, JsonNode receipt, long afterBlock) {
        List<Word> topics = List.of(Abi.hash(event + "(bytes32,address,uint64)"), pot.zone(), wallet.toWord());
        return receipt.path("logs")
                .valueStream()
                .filter(_ -> ChainClient.number(receipt.path("blockNumber")).longValue() > afterBlock)
                .filter(log -> log.path("address")
                                .asText()
                                .equalsIgnoreCase(pot.payments().toString())
                        && log.path("topics")
                                .valueStream()
                                .map(topic -> Hex.word(topic.asText()))
                                .toList()
                                .equals(topics))
                .mapToLong(log -> ChainClient.number(log.path("data")).longValue());
    }
}
