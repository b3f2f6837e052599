// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.settle;

import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.PoolContract;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.evm.Transactor;

/** The parts that settle one pot, and the paths that serve it. */
record SettledPot(
        PaymentsContract payments,
        PotLedger ledger,
        Follower follower,
        Runnable settler,
        Payouts payouts,
        Relay relay) {
    private static final String LEAVES = "/leaves/";

    static SettledPot ofFirstVersion(PaymentsContract payments, Transactor account, SettlementLedger ledger) {
        return of(
                payments,
                account,
                ledger,
                (from, to) -> ledger.apply(payments.events(from, to), to),
                published -> new Settler(payments, account, ledger, published)::step);
    }

    static SettledPot ofSecondVersion(PoolContract pool, Transactor account, PoolLedger ledger) {
        return of(
                pool.payments(),
                account,
                ledger,
                (from, to) -> ledger.apply(pool.events(from, to), to),
                published -> new PoolSettler(pool, account, ledger, published)::step);
    }

    private static SettledPot of(
            PaymentsContract payments,
            Transactor account,
            PotLedger ledger,
            Follower.Copier copier,
            Function<PublishedLeaves, Runnable> settler) {
        PublishedLeaves published = new PublishedLeaves(payments, ledger);
        return new SettledPot(
                payments,
                ledger,
                new Follower(payments, ledger, copier),
                settler.apply(published),
                new Payouts(payments, account, published),
                new Relay(payments, account, published));
    }

    SequencedMap<String, Runnable> steps(String prefix) {
        SequencedMap<String, Runnable> steps = new LinkedHashMap<>();
        steps.put(prefix + "chain-follower", follower::catchUp);
        steps.put(prefix + "settler", settler);
        steps.put(prefix + "payouts", payouts::step);
        return steps;
    }

    String serve(String method, String path, String body) {
        return switch (method + " " + path) {
            case "GET /pot" -> payments.pot().toJson();
            case "GET /leaves" ->
                leaves(payments.lastFinal().map(root -> root.root().toString()));
            case "POST /relay" ->
                Json.object().put("transaction", relay.submit(body)).toString();
            case String request
            when request.matches("GET " + LEAVES + "0x[0-9a-f]{64}") ->
                leaves(Optional.of(path.substring(LEAVES.length())));
            default ->
                throw PaymentErrors.error(
                        PaymentErrors.INVALID,
                        "The request is not GET /pot, /status, /leaves or /leaves/ROOT, or POST /relay, /move or /chain.");
        };
    }

    private String leaves(Optional<String> root) {
        return root.flatMap(ledger::leaves)
                .orElseThrow(() -> PaymentErrors.error(
                        PaymentErrors.NO_LEAVES,
                        "The zone has no leaves for " + root.orElse("a final root") + ".",
                        "statemesh settlement status"));
    }
}
