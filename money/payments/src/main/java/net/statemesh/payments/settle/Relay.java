// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.settle;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.contracts.AbiValues;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.evm.Transactor;
import net.statemesh.payments.tree.Leaves;

/** Pays the gas of wallets' calls to this pot. The contract checks signatures and proofs, and this class limits the cost. */
final class Relay {
    static final int MAX_PER_WALLET_AND_HOUR = 20;
    private static final int MAX_PER_HOUR = 2_000;
    private static final int MAX_CONCURRENT = 8;
    private static final int MAX_REQUEST_CHARACTERS = 8_192;
    private static final long MIN_DEPOSIT_MICROS = 10_000;
    /** Their first parameters are the zone, the wallet and an amount. */
    private static final List<String> FUNCTIONS =
            List.of("depositWithAuthorization", "requestWithdrawal", "setAutoClaim", "claim", "withdraw");

    record Request(Bytes input) {}

    private final PaymentsContract payments;
    private final Transactor account;
    private final PublishedLeaves published;
    private final Semaphore slots = new Semaphore(MAX_CONCURRENT);
    private final Map<Address, Integer> counts = new HashMap<>();
    private long countedHour;

    Relay(PaymentsContract payments, Transactor account, PublishedLeaves published) {
        this.payments = payments;
        this.account = account;
        this.published = published;
    }

    /** Returns the hash of the successful transaction. */
    String submit(String body) {
        if (body.length() > MAX_REQUEST_CHARACTERS) {
            throw refused("it is longer than " + MAX_REQUEST_CHARACTERS + " characters");
        }
        Bytes input = Json.parse("The request", body, Request.class).input();
        if (!slots.tryAcquire()) {
            throw refused(MAX_CONCURRENT + " other requests are in progress");
        }
        try {
            Address wallet = walletOf(input);
            Call call = PaymentsContract.ARTIFACT.call(payments.pot().payments(), input);
            // Only valid calls count, so a caller cannot use up another wallet's quota. The settler must not be the
            // simulated sender, because the contract requires no signature from the sender.
            payments.chain().simulate(Address.ZERO, call);
            count(
                    wallet,
                    Duration.ofSeconds(payments.chain().block().timeSeconds()).toHours());
            return account.send(call).path("transactionHash").asText();
        } finally {
            slots.release();
        }
    }

    private Address walletOf(Bytes input) {
        for (String function : FUNCTIONS) {
            AbiValues arguments =
                    PaymentsContract.ARTIFACT.abi().arguments(function, input).orElse(null);
            if (arguments == null
                    || !arguments.get("zone").asWord().equals(payments.pot().zone())) {
                continue;
            }
            Address wallet = arguments.get("wallet").asAddress();
            if (function.equals("depositWithAuthorization")
                    && arguments.get("amount").asLong() < MIN_DEPOSIT_MICROS) {
                throw refused("the deposit is below $0.01");
            }
            if (function.equals("setAutoClaim")
                    && published
                            .lastFinal()
                            .filter(leaves -> leaves.total(wallet, Leaves.Kind.EARNED) > 0)
                            .isEmpty()) {
                throw refused(wallet + " has no settled earnings yet");
            }
            return wallet;
        }
        throw refused("it is not a call of " + String.join(", ", FUNCTIONS) + " for this zone");
    }

    private synchronized void count(Address wallet, long hour) {
        if (hour > countedHour) {
            counts.clear();
            countedHour = hour;
        }
        if (counts.getOrDefault(wallet, 0) >= MAX_PER_WALLET_AND_HOUR
                || counts.values().stream().mapToInt(Integer::intValue).sum() >= MAX_PER_HOUR) {
            throw refused("the hourly limit of " + MAX_PER_WALLET_AND_HOUR + " requests per wallet or " + MAX_PER_HOUR
                    + " per zone is reached");
        }
        counts.merge(wallet, 1, Integer::sum);
    }

    private static StateMeshException refused(String reason) {
        return PaymentErrors.error(
                PaymentErrors.NOT_RELAYED,
                "The zone does not pay the gas for this request, because " + reason + ".",
                "pay the gas in MESH with --pay-gas");
    }
}
