// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.settle;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.daemon.Daemon;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.machine.Parts;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.Pot;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.evm.Transactor;

/** Runs a zone's follower, settler and payouts, and serves its leaves and its relay. */
public final class Settlement implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final String LEAVES = "/leaves/";

    /** An HTTP response. */
    public record Response(int status, String json) {}

    final Follower follower;
    final Settler settler;
    final Payouts payouts;
    private final PaymentsContract payments;
    private final SettlementLedger ledger;
    private final Relay relay;
    private final Parts loops = new Parts();
    private final Map<String, String> problems = new ConcurrentSkipListMap<>();

    Settlement(PaymentsContract payments, SigningKey key, SettlementLedger ledger) {
        this.payments = payments;
        this.ledger = ledger;
        Transactor account = Transactor.exclusive(payments.chain(), key);
        PublishedLeaves published = new PublishedLeaves(payments, ledger);
        follower = new Follower(payments, ledger);
        settler = new Settler(payments, account, ledger, published);
        payouts = new Payouts(payments, account, published);
        relay = new Relay(payments, account, published);
    }

    /** Returns at once, even if the chain is unreachable. No other process may use the settler's key. */
    public static Settlement start(String rpcUrl, Pot pot, SigningKey settler, SettlementLedger ledger) {
        Settlement settlement = new Settlement(new PaymentsContract(Chain.at(rpcUrl), pot), settler, ledger);
        settlement.repeat("chain-follower", settlement.follower::catchUp);
        settlement.repeat("settler", settlement.settler::step);
        settlement.repeat("payouts", settlement.payouts::step);
        return settlement;
    }

    /** Why the zone is not settling, if it is not. */
    public Optional<String> problem() {
        return problems.values().stream().findFirst();
    }

    /** Serves an unauthenticated request on any thread. A relay request blocks until its transaction is in a block. */
    public Response handle(String method, String path, String body) {
        try {
            return new Response(200, route(method, path, body));
        } catch (StateMeshException e) {
            int status =
                    e.code().equals(PaymentErrors.NO_LEAVES) ? 404 : e.code().kind() == ErrorKind.USER ? 400 : 503;
            return new Response(
                    status,
                    Json.tree(Map.of(
                                    "code",
                                    e.code().code(),
                                    "message",
                                    e.sentence(),
                                    "evidence",
                                    e.evidence(),
                                    "next",
                                    e.next()))
                            .toString());
        }
    }

    private String route(String method, String path, String body) {
        return switch (method + " " + path) {
            case "GET /pot" -> payments.pot().toJson();
            case "GET /status" ->
                Json.object().put("problem", problem().orElse("")).toString();
            case "GET /leaves" ->
                leaves(payments.lastFinal().map(root -> root.root().toString()));
            case "POST /chain" -> new PotReader(payments).read(body).toString();
            case "POST /relay" ->
                Json.object().put("transaction", relay.submit(body)).toString();
            case String request
            when request.matches("GET " + LEAVES + "0x[0-9a-f]{64}") ->
                leaves(Optional.of(path.substring(LEAVES.length())));
            default ->
                throw PaymentErrors.error(
                        PaymentErrors.INVALID,
                        "The request is not GET /pot, /status, /leaves or /leaves/ROOT, or POST /relay or /chain.");
        };
    }

    private String leaves(Optional<String> root) {
        return root.flatMap(ledger::leaves)
                .orElseThrow(() -> PaymentErrors.error(
                        PaymentErrors.NO_LEAVES,
                        "The zone has no leaves for " + root.orElse("a final root") + ".",
                        "statemesh settlement status"));
    }

    private void repeat(String name, Runnable step) {
        loops.keep(Daemon.start(name, Set.of(StateMeshException.class), () -> {
            try {
                step.run();
                problems.remove(name);
                return INTERVAL;
            } catch (RuntimeException e) {
                problems.put(
                        name,
                        e instanceof StateMeshException known
                                ? known.sentence()
                                : "The " + name + " failed. The billing log has the details.");
                throw e;
            }
        }));
    }

    @Override
    public void close() {
        loops.close();
    }
}
