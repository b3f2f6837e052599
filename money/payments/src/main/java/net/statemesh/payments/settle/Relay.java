// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.settle;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.RelayedCall;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.evm.Transactor;

/**
 * Pays the gas of wallets' calls to this pot. The contract checks signatures and proofs, and this class limits the
 * cost.
 */
final class Relay {
    private static final int MAX_CONCURRENT = 8;
    private static final int MAX_REQUEST_CHARACTERS = 8_192;
    static final long MIN_DEPOSIT_MICROS = 10_000;

    record Request(Bytes input) {}

    private final PaymentsContract payments;
    private final Transactor account;
    private final PublishedLeaves published;
    private final Semaphore slots = new Semaphore(MAX_CONCURRENT);
    private final RelayQuota quota = new RelayQuota();

    Relay(PaymentsContract payments, Transactor account, PublishedLeaves published) {
        this.payments = payments;
        this.account = account;
        this.published = published;
    }

    /** Returns the hash of the successful transaction. */
    String submit(String body) {
        Bytes input = inputOf(body);
        if (!slots.tryAcquire()) {
            throw refused(MAX_CONCURRENT + " other requests are in progress");
        }
        try {
            RelayedCall request = accepted(input);
            Call call = payments.callWith(input);
            // The simulation comes first, so that invalid calls cannot use up a wallet's quota. Its sender is not the
            // settler, because the contract skips the signature check for the sender's own wallet.
            payments.chain().simulate(Address.ZERO, call);
            takeQuota(request);
            return account.send(call).path("transactionHash").asText();
        } finally {
            slots.release();
        }
    }

    private void takeQuota(RelayedCall request) {
        long hour = Duration.ofSeconds(payments.chain().block().timeSeconds()).toHours();
        Optional<String> refusal = quota.take(request.wallet(), request.kind(), stakeMicros(request), hour);
        if (refusal.isPresent()) {
            throw refused(refusal.get());
        }
    }

    static Bytes inputOf(String body) {
        if (body.length() > MAX_REQUEST_CHARACTERS) {
            throw refused("it is longer than " + MAX_REQUEST_CHARACTERS + " characters");
        }
        return Json.parse("The request", body, Request.class).input();
    }

    private RelayedCall accepted(Bytes input) {
        RelayedCall request = RelayedCall.parse(payments.pot(), input)
                .orElseThrow(() -> refused("it is not a call of "
                        + RelayedCall.kindsOf(payments.pot()).stream()
                                .map(RelayedCall.Kind::toString)
                                .collect(Collectors.joining(", "))
                        + " for this zone"));
        if (request.kind() == RelayedCall.Kind.DEPOSIT) {
            payments.pot().requireSafeForDeposits();
            if (request.micros() < MIN_DEPOSIT_MICROS) {
                throw refused("the deposit is below $0.01");
            }
        }
        if (request.kind() == RelayedCall.Kind.AUTO_CLAIM && earnedMicros(request.wallet()) == 0) {
            throw refused(request.wallet() + " has no settled earnings yet");
        }
        return request;
    }

    /** What the wallet has left in the pot, has paid to it, has earned from it, or is about to deposit. */
    private long stakeMicros(RelayedCall request) {
        PaymentsContract.Account funds = payments.account(request.wallet());
        return funds.depositedMicros()
                - funds.withdrawnMicros()
                + earnedMicros(request.wallet())
                + (request.kind() == RelayedCall.Kind.DEPOSIT ? request.micros() : 0);
    }

    private long earnedMicros(Address wallet) {
        return published.lastFinal().map(leaves -> leaves.credited(wallet)).orElse(0L);
    }

    private static StateMeshException refused(String reason) {
        return PaymentErrors.error(
                PaymentErrors.NOT_RELAYED,
                "The zone does not pay the gas for this request, because " + reason + ".",
                "pay the gas in MESH with --pay-gas");
    }
}
