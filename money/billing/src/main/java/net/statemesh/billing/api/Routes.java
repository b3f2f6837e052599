// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.billing.escrow.Accounting;
import net.statemesh.billing.ledger.BilledProject;
import net.statemesh.client.RpcFilter;
import net.statemesh.payments.evm.Rpc;
import net.statemesh.payments.settle.Settlement.Response;

/**
 * Maps paths to their handlers. Only {@code /v1/projects}, {@code /v1/chain} and the hold-back need a login. The other paths have
 * limits of their own, so that they can starve neither owners nor the accounting.
 */
public final class Routes {
    private static final Pattern PROJECT = Pattern.compile("/v1/projects/([a-z0-9][a-z0-9-]{0,62})(/[a-z]+|)");
    private static final String WALLETS = "/v1/wallets/";
    private static final Pattern HOLDER = Pattern.compile(WALLETS + "([^/]*)/(statement|unlink)");
    private static final String PAYMENTS = "/payments";
    private static final int MAX_OWNER_REQUESTS = 2;
    private static final int MAX_LOOKUPS = 2;
    private static final int MAX_ANONYMOUS_REQUESTS = 3;
    private static final int MAX_AUTHENTICATIONS = 8;
    private static final int MAX_RELAYS = 8;
    private static final int MAX_CHAIN_REQUESTS = 2;
    private static final int MAX_POT_READS = 2;
    private static final int POT_READS_PER_SECOND = 10;
    private static final int POT_READ_BURST = 100;
    private static final long MAX_WAIT_SECONDS = 60;

    /** With the rate, this bounds the connections that waiting reads occupy. */
    private static final long MAX_POT_READ_WAIT_SECONDS = 10;

    private final Semaphore owners = new Semaphore(MAX_OWNER_REQUESTS, true);
    private final Semaphore lookups = new Semaphore(MAX_LOOKUPS, true);
    private final Semaphore anonymous = new Semaphore(MAX_ANONYMOUS_REQUESTS, true);
    private final Semaphore authentications = new Semaphore(MAX_AUTHENTICATIONS, true);
    private final Semaphore relays = new Semaphore(MAX_RELAYS, true);
    private final Semaphore chainRequests = new Semaphore(MAX_CHAIN_REQUESTS, true);
    private final Semaphore potReads = new Semaphore(MAX_POT_READS, true);
    private final RequestRate potReadRate = new RequestRate(POT_READS_PER_SECOND, POT_READ_BURST, System.nanoTime());
    private final KubernetesClient client;
    private final Accounting accounting;
    private final ProjectAccounts accounts;
    private final Statements statements;
    private final ProjectLookup projects;
    private final WalletHolders holders;
    private final BillingAudit audit;

    public Routes(KubernetesClient client, Accounting accounting, ProjectAccounts accounts) {
        this.client = client;
        this.accounting = accounting;
        this.accounts = accounts;
        this.statements = new Statements(accounts.ledger());
        this.projects = new ProjectLookup(accounts.ledger(), accounts.zone(), accounts.clock());
        this.holders = new WalletHolders(accounts);
        this.audit = new BillingAudit(client, accounts.clock());
    }

    Response respond(Request request) {
        if (request.method().equals("POST") && request.path().equals("/v1/chain")) {
            limited(authentications, () -> Caller.of(request, client));
            Rpc chain =
                    accounting.ownChain().orElseThrow(() -> notFound(request)).rpc();
            return limited(chainRequests, () -> ok(forward(request, chain)));
        }
        if (request.method().equals("POST") && request.path().equals("/v1/zone/hold-back")) {
            limited(authentications, () -> Caller.of(request, client)).requireMayGrantCredits();
            return ok(limited(owners, () -> new Refunds(accounts).holdBack(request.text("hours"))));
        }
        if (request.path().equals(PAYMENTS + "/chain")) {
            if (!potReadRate.take(System.nanoTime())) {
                throw unavailable("The zone reads its chain at most " + POT_READS_PER_SECOND
                        + " times per second for callers without credentials.");
            }
            return limited(potReads, MAX_POT_READ_WAIT_SECONDS, () -> open(request));
        }
        Matcher holder = HOLDER.matcher(request.path());
        if (request.method().equals("POST") && holder.matches()) {
            return limited(anonymous, () -> ok(ofHolder(request, holder.group(1), holder.group(2))));
        }
        Matcher project = PROJECT.matcher(request.path());
        if (!project.matches()) {
            return limited(request.method().equals("GET") ? anonymous : relays, () -> open(request));
        }
        Caller caller = limited(authentications, () -> Caller.of(request, client));
        String name = project.group(1);
        String part = project.group(2);
        if (request.method().equals("GET")) {
            Optional<String> uid = Optional.ofNullable(request.query().get("uid"));
            ProjectLookup.Found found = limited(lookups, () -> projects.forReading(caller, name, uid));
            return ok(limited(owners, () -> read(request, found, part)));
        }
        BilledProject existing = limited(lookups, () -> projects.forChanging(caller, name));
        JsonNode result = limited(owners, () -> change(request, caller, existing, part));
        if (!result.path("repeated").asBoolean()) {
            String setting = part.substring(1);
            audit.record(caller, name, setting, auditedValue(request, setting));
        }
        return ok(result);
    }

    /** The URL of a webhook is left out, because it often contains a secret. */
    private static String auditedValue(Request request, String setting) {
        return switch (setting) {
            case "wallet" -> request.text("wallet").isEmpty() ? "none" : request.text("wallet");
            case "webhook" -> request.text("url").equals("none") ? "none" : "";
            default -> request.text("amount").strip();
        };
    }

    private Response open(Request request) {
        String path = request.path();
        if (path.startsWith(PAYMENTS + "/")) {
            return accounting
                    .settlement()
                    .orElseThrow(() -> unavailable("The billing service has not reached the chain yet."))
                    .handle(request.method(), path.substring(PAYMENTS.length()), request.body());
        }
        return switch (request.method() + " " + (path.startsWith(WALLETS) ? WALLETS : path)) {
            case "GET /v1/zone" ->
                ok(accounts.zoneSummary()
                        .put("ownChain", accounting.ownChain().isPresent())
                        .put("problem", accounting.problem().orElse("")));
            case "GET " + WALLETS -> ok(accounts.walletSummary(path.substring(WALLETS.length())));
            default -> throw notFound(request);
        };
    }

    private JsonNode ofHolder(Request request, String address, String part) {
        if (part.equals("statement")) {
            return holders.statement(address, request);
        }
        String project = request.text("project");
        JsonNode result = holders.unlink(address, project, request.text("signature"));
        audit.record(new Caller(client, ProjectAccounts.address(address), List.of()), project, "wallet", "none");
        return result;
    }

    private JsonNode read(Request request, ProjectLookup.Found found, String part) {
        BilledProject project = found.project();
        return switch (part) {
            case "" -> accounts.summaryWithNamesakes(found);
            case "/statement" ->
                statements.statement(project, request.time("from", 0), request.time("to", Long.MAX_VALUE));
            case "/periods" -> statements.periods(project, request.time("from", 0), request.time("to", Long.MAX_VALUE));
            case "/evidence" -> statements.evidence(project, request.time("period", 0));
            case "/spent" -> statements.spent(project, request.time("to", Long.MAX_VALUE));
            default -> throw notFound(request);
        };
    }

    private JsonNode change(Request request, Caller caller, BilledProject project, String part) {
        return switch (request.method() + " " + part) {
            case "POST /wallet" ->
                request.text("wallet").isEmpty()
                        ? accounts.unlink(project)
                        : accounts.link(project, request.text("wallet"), request.text("signature"), caller.userName());
            case "POST /limit" -> accounts.limit(project, request.text("amount"));
            case "POST /webhook" -> accounts.webhook(project, request.text("url"));
            case "POST /refunds" -> {
                caller.requireMayGrantCredits();
                yield new Refunds(accounts).refund(project, request, caller.name());
            }
            case "POST /credits" -> {
                caller.requireMayGrantCredits();
                yield accounts.credit(
                        project, request.text("id"), request.text("amount"), request.text("reason"), caller.name());
            }
            default -> throw notFound(request);
        };
    }

    private static <T> T limited(Semaphore permits, Supplier<T> work) {
        return limited(permits, MAX_WAIT_SECONDS, work);
    }

    private static <T> T limited(Semaphore permits, long waitSeconds, Supplier<T> work) {
        try {
            if (permits.tryAcquire(waitSeconds, TimeUnit.SECONDS)) {
                try {
                    return work.get();
                } finally {
                    permits.release();
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        throw unavailable("The billing service is busy.");
    }

    /** Customers outside the mesh cannot reach the zone's own chain. */
    private static JsonNode forward(Request request, Rpc chain) {
        String method = request.text("method");
        if (!RpcFilter.TRANSACTIONS.allows(method)) {
            throw BillingErrors.invalid("method", method, String.join(", ", RpcFilter.TRANSACTIONS.methods()));
        }
        JsonNode params = request.field("params");
        if (!params.isArray() && !params.isMissingNode()) {
            throw BillingErrors.invalid("params", params.toString(), "a JSON array");
        }
        try {
            JsonNode response = chain.exchange(method, params.valueStream().toArray());
            return response instanceof ObjectNode object ? object.set("id", request.field("id")) : response;
        } catch (StateMeshException _) {
            throw unavailable("The zone's chain does not respond.");
        }
    }

    private static Response ok(JsonNode body) {
        return new Response(200, body.toString());
    }

    static StateMeshException unavailable(String sentence) {
        return new StateMeshException(
                BillingErrors.UNAVAILABLE, sentence, List.of("workloads keep running"), List.of("try again later"));
    }

    private static StateMeshException notFound(Request request) {
        return new StateMeshException(BillingErrors.NOT_FOUND, "The billing API has no " + request + ".");
    }
}
