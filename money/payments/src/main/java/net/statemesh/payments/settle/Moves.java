// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.settle;

import java.time.Duration;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.evm.type.Bytes;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.contract.DepositAuthorization;
import net.statemesh.payments.contract.HourlyLimits;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.PoolContract;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.evm.Transactor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Moves balances from a zone's former pot. That pot pays the wallet, and the wallet's one signature then deposits the tokens. */
final class Moves {
    /** This covers the longest billing period and the longest dispute window. */
    private static final Duration MAX_DURATION = Duration.ofDays(2);

    private static final Logger LOG = LoggerFactory.getLogger(Moves.class);

    private final PoolContract pool;
    private final PaymentsContract payments;
    private final Transactor account;
    private final MoveLedger ledger;

    Moves(PoolContract pool, Transactor account, MoveLedger ledger) {
        this.pool = pool;
        this.payments = pool.payments();
        this.account = account;
        this.ledger = ledger;
    }

    /** The chain cannot check the signature yet, because the wallet does not have the tokens. */
    String accept(String body) {
        Bytes input = Relay.inputOf(body);
        DepositAuthorization deposit = DepositAuthorization.signedIn(payments, input)
                .filter(DepositAuthorization::isMove)
                .orElseThrow(() -> refused("the input is not a move into this pot that its wallet has signed"));
        long now = payments.chain().block().timeSeconds();
        if (deposit.deadline() <= now || deposit.deadline() > now + MAX_DURATION.toSeconds()) {
            throw refused("its deadline is not within the next " + MAX_DURATION.toDays() + " days");
        }
        if (deposit.micros() < Relay.MIN_DEPOSIT_MICROS) {
            throw refused("the amount is below $0.01");
        }
        PoolContract.Funds funds = pool.funds(deposit.wallet());
        if (funds.hasLimit()
                ? deposit.hourlyLimitMicros() != funds.hourlyLimitMicros()
                : deposit.hourlyLimitMicros() > HourlyLimits.highestWithDeposit(deposit.micros())) {
            throw refused("the contract would not accept its hourly limit");
        }
        ledger.begin(new MoveLedger.Move(deposit.wallet(), deposit.micros(), deposit.deadline(), input));
        return Json.object().put("amountMicros", deposit.micros()).toString();
    }

    /** One thread calls this. A deposit that fails until its deadline leaves the tokens in the wallet. */
    void step() {
        List<MoveLedger.Move> open = ledger.open();
        long now = open.isEmpty() ? 0 : payments.chain().block().timeSeconds();
        for (MoveLedger.Move move : open) {
            Call deposit = payments.callWith(move.deposit());
            if (now >= move.deadline()) {
                LOG.warn("The signature for the move of {} has expired", move.wallet());
                ledger.end(move);
            } else if (now > move.deadline() - PoolContract.SIGNATURE_LIFE.toSeconds()
                    && payments.chain().accepts(deposit)) {
                account.send(deposit);
                ledger.end(move);
            }
        }
    }

    private static StateMeshException refused(String reason) {
        return PaymentErrors.error(
                PaymentErrors.INVALID,
                "The zone does not accept the move, because " + reason + ".",
                "statemesh wallet move");
    }
}
