// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.price.Amounts;
import net.statemesh.cli.Session;
import net.statemesh.cli.billing.BillingApi;
import net.statemesh.contracts.Abi;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.Pot;
import net.statemesh.payments.contract.RelayedCall;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.evm.Transactor;
import net.statemesh.payments.settle.Settlement;
import net.statemesh.payments.tree.Leaves;

/**
 * A pot (a zone's escrow on the chain) and, optionally, its zone's billing service. Without that, {@code paysGas} must
 * be true. The service is not trusted: this class checks its leaves against the root, and its relayed calls on the
 * chain.
 *
 * @param routes the prefix of the pot's paths in the billing service
 */
public record ZonePot(
        PaymentsContract payments,
        Optional<BillingApi> billing,
        Optional<Leaves> savedLeaves,
        boolean paysGas,
        String routes)
        implements AutoCloseable {
    private static final String ROUTES = "/payments";

    public ZonePot(
            PaymentsContract payments, Optional<BillingApi> billing, Optional<Leaves> savedLeaves, boolean paysGas) {
        this(payments, billing, savedLeaves, paysGas, ROUTES);
    }

    /** Returns this pot, and then the first-version pot from which its zone has migrated, if any. They share one client. */
    public List<ZonePot> withFormer() {
        return Stream.concat(Stream.of(this), former().stream()).toList();
    }

    Optional<ZonePot> former() {
        return billing.filter(_ -> payments.pool().isPresent())
                .map(api -> api.get(ROUTES + "/status").get("former"))
                .map(json -> Pot.parse(json.toString()))
                .filter(pot -> pot.version() == 1 && pot.successor().equals(payments.pot()))
                .map(pot -> new ZonePot(
                        new PaymentsContract(payments.chain(), pot),
                        billing,
                        Optional.empty(),
                        paysGas,
                        ROUTES + Settlement.FORMER));
    }

    ZonePot requireFormer() {
        return former().orElseThrow(() -> PaymentErrors.error(
                PaymentErrors.INVALID,
                billing.isEmpty()
                        ? "Only the zone knows its former pot."
                        : "The zone has not migrated, so it has no former pot.",
                billing.isEmpty() ? "leave out --pot and --leaves" : "statemesh settlement status"));
    }

    /**
     * Returns the saved leaves, whose root must be final but may be old, or else those of the last final root, if any.
     */
    Optional<Leaves> finalLeaves() {
        if (savedLeaves.isPresent()
                && !payments.view("isFinal", savedLeaves.get().root()).asBoolean()) {
            throw PaymentErrors.error(
                    PaymentErrors.NO_LEAVES,
                    "The root in --leaves is not a final root of this pot.",
                    "statemesh settlement status");
        }
        return savedLeaves.or(() -> payments.lastFinal().map(posted -> leaves(posted.root())));
    }

    Leaves leaves(Word root) {
        return savedLeaves
                .or(() -> billing.map(
                        api -> Leaves.parse(api.get(routes + "/leaves/" + root).toString())))
                .filter(leaves -> leaves.root().equals(root) && leaves.pot().equals(payments.pot()))
                .orElseThrow(() -> PaymentErrors.error(
                        PaymentErrors.NO_LEAVES,
                        "The leaves of the root " + root + " are not available.",
                        "pass anyone's copy with --leaves FILE"));
    }

    /** The wallet's balances in the zone's ledger. */
    Optional<JsonNode> ledger(Address wallet) {
        return billing.map(api -> api.get("/v1/wallets/" + wallet));
    }

    /** Returns the transaction's hash. The key is read only if the user pays the gas. */
    String submit(Call call, Supplier<SigningKey> payer) {
        return paysGas ? send(call, payer.get()) : relay(call);
    }

    String relay(Call call) {
        long before = payments.chain().block().number();
        Word hash = HexArguments.hash(
                "The zone's response",
                billing.orElseThrow()
                        .post(
                                routes + "/relay",
                                Json.object().put("input", call.input().toString()))
                        .path("transaction")
                        .asText());
        JsonNode receipt = payments.chain().awaitSuccess(hash);
        if (!RelayedCall.parse(payments.pot(), call.input()).orElseThrow().tookEffect(payments, receipt, before)) {
            throw PaymentErrors.error(
                    PaymentErrors.NOT_RELAYED,
                    "The zone named the transaction " + hash + ", which did not carry out the request.",
                    "statemesh wallet balance",
                    "send the request yourself with --pay-gas");
        }
        return hash.toString();
    }

    String send(Call call, SigningKey payer) {
        return Transactor.shared(payments.chain(), payer)
                .send(call)
                .path("transactionHash")
                .asText();
    }

    /** Refuses an unsafe pot. Otherwise, it shows the terms and saves the description, which an exit needs after the zone is gone. */
    public void beforeDeposit(Session session) {
        payments.pot().requireSafeForDeposits();
        PaymentsContract.State state = payments.state();
        Address arbiter = state.terms().arbiter();
        String disputes = List.of(state.owner(), state.settler()).contains(arbiter)
                ? "It decides disputes itself."
                : arbiter + " decides disputes.";
        session.console()
                .progress("The zone can take no more than your hourly limit, and cannot refuse a withdrawal. "
                        + disputes);
        Pot pot = payments.pot();
        Path file =
                session.environment().home().resolve(".local/state/statemesh/pots/" + Abi.hash(pot.toJson()) + ".json");
        try {
            Json.write(file, pot);
        } catch (StateMeshException e) {
            session.console().progress(e.sentence() + " Keep this for 'wallet exit --pot': " + pot.toJson());
        }
    }

    long tokens(Address wallet) {
        return payments.token().balance(wallet).longValueExact();
    }

    void requireTokens(Address wallet, long micros) {
        long held = tokens(wallet);
        if (held < micros) {
            throw PaymentErrors.error(
                    PaymentErrors.INSUFFICIENT,
                    "The wallet " + wallet + " holds " + Amounts.format(held) + ", but " + Amounts.format(micros)
                            + " is needed.",
                    "bring tokens from another chain: statemesh bridge deposit AMOUNT");
        }
    }

    @Override
    public void close() {
        billing.ifPresent(BillingApi::close);
    }
}
