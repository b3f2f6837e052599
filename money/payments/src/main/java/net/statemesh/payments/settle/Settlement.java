// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.settle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.daemon.Daemon;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.machine.Parts;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.PoolContract;
import net.statemesh.payments.contract.Pot;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.evm.Transactor;

/** Settles a zone's pot, and its former pot after a migration. It also serves their leaves and their relays. */
public final class Settlement implements AutoCloseable {
    /** The paths of the former pot have this prefix. */
    public static final String FORMER = "/former";

    private static final Duration INTERVAL = Duration.ofSeconds(2);

    /** An HTTP response. */
    public record Response(int status, String json) {}

    /** The first-version pot from which a zone has migrated. It is settled for as long as wallets use it. */
    public record Former(Pot pot, SettlementLedger ledger, MoveLedger moves) {}

    /** Each step runs on its own thread. The keys name them in logs and problems. */
    final SequencedMap<String, Runnable> steps = new LinkedHashMap<>();

    private final SettledPot current;
    private final Optional<SettledPot> former;
    private final Optional<Moves> moves;
    private final Parts loops = new Parts();
    private final Map<String, String> problems = new ConcurrentSkipListMap<>();

    Settlement(PaymentsContract payments, SigningKey key, SettlementLedger ledger) {
        current = SettledPot.ofFirstVersion(payments, Transactor.exclusive(payments.chain(), key), ledger);
        former = Optional.empty();
        moves = Optional.empty();
        steps.putAll(current.steps(""));
    }

    Settlement(PoolContract pool, SigningKey key, PoolLedger ledger, Optional<Former> migration) {
        Chain chain = pool.payments().chain();
        Transactor account = Transactor.exclusive(chain, key);
        current = SettledPot.ofSecondVersion(pool, account, ledger);
        former = migration.map(
                from -> SettledPot.ofFirstVersion(new PaymentsContract(chain, from.pot()), account, from.ledger()));
        moves = migration.map(from -> new Moves(pool, account, from.moves()));
        steps.putAll(current.steps(""));
        former.ifPresent(pot -> steps.putAll(pot.steps("former-")));
        moves.ifPresent(all -> steps.put("moves", all::step));
    }

    /** Settles a first-version pot. It returns at once, even if the chain is unreachable. No other process may use the settler's key. */
    public static Settlement start(String rpcUrl, Pot pot, SigningKey settler, SettlementLedger ledger) {
        return start(new PaymentsContract(Chain.at(rpcUrl), pot), settler, ledger);
    }

    public static Settlement start(PaymentsContract payments, SigningKey settler, SettlementLedger ledger) {
        return new Settlement(payments, settler, ledger).started();
    }

    /** Does the same for a second-version pot. */
    public static Settlement start(PoolContract pool, SigningKey settler, PoolLedger ledger, Optional<Former> former) {
        return new Settlement(pool, settler, ledger, former).started();
    }

    private Settlement started() {
        steps.forEach(this::repeat);
        return this;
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
        if (former.isPresent() && path.startsWith(FORMER + "/")) {
            return former.get().serve(method, path.substring(FORMER.length()), body);
        }
        return switch (method + " " + path) {
            case "GET /status" -> status().toString();
            case "POST /chain" ->
                new PotReader(
                                current.payments(),
                                former.map(pot -> pot.payments().pot()))
                        .read(body)
                        .toString();
            case "POST /move" ->
                moves.orElseThrow(() -> PaymentErrors.error(
                                PaymentErrors.INVALID, "The zone has no former pot, so there is nothing to move."))
                        .accept(body);
            default -> current.serve(method, path, body);
        };
    }

    private JsonNode status() {
        ObjectNode status = Json.object().put("problem", problem().orElse(""));
        former.ifPresent(pot -> status.set("former", Json.tree(pot.payments().pot())));
        return status;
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
