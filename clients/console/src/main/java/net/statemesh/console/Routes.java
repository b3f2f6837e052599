// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.access.ConsoleNames;
import net.statemesh.api.access.LoginErrors;
import net.statemesh.api.access.SignInSetting;
import net.statemesh.api.access.SignInSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.access.UserObjects;
import net.statemesh.cli.billing.NodeWorkloads;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.health.ZoneObserver;
import net.statemesh.console.deploy.DeployRoutes;
import net.statemesh.console.http.ConsoleErrors;
import net.statemesh.console.http.Exchange;
import net.statemesh.console.http.HttpServer;
import net.statemesh.console.http.Json;
import net.statemesh.console.http.Permits;
import net.statemesh.console.login.Authenticator;
import net.statemesh.console.login.Caller;
import net.statemesh.console.login.LoginRoutes;
import net.statemesh.console.login.OpenRequests;
import net.statemesh.console.login.Origins;
import net.statemesh.console.market.Market;
import net.statemesh.console.operations.DeletedStoreRoutes;
import net.statemesh.console.operations.OperationRoutes;
import net.statemesh.console.projects.ProjectRoutes;
import net.statemesh.console.proxy.ChainRpc;
import net.statemesh.console.proxy.Forwarder;
import net.statemesh.console.proxy.KubernetesProxy;
import net.statemesh.console.proxy.StreamPermission;
import net.statemesh.console.push.PushRoutes;
import net.statemesh.console.zone.ZoneAccess;
import net.statemesh.daemon.Daemon;
import net.statemesh.machine.Parts;

/**
 * Maps requests to their handlers. Below {@code /api/}, it refuses other origins, except for JSON-RPC and the OIDC
 * callback. It requires a login for everything that {@link #serveUser} handles.
 */
final class Routes implements HttpServer.Handler, AutoCloseable {
    private static final String BILLING = ConsoleNames.BILLING_PATH + "/";
    private static final String HISTORY = "/api/history/";
    private static final String NODES = "/api/nodes/";
    private static final String MARKET = "/api/market/";
    private static final Pattern PUBLIC_BILLING = Pattern.compile(BILLING + "(v1/zone|v1/wallets/.*|payments/.*)");
    private static final Duration CLEANUP_INTERVAL = Duration.ofMinutes(10);
    private static final int MAX_PUBLIC_REQUESTS = 16;
    private static final int MAX_HEALTH_REQUESTS = 2;
    private static final int MAX_NODE_REQUESTS = 4;

    private final Parts parts = new Parts();
    private final Semaphore publicBilling = new Semaphore(MAX_PUBLIC_REQUESTS);
    private final Permits descriptions = new Permits(MAX_PUBLIC_REQUESTS, "visitors");
    private final Permits reports = new Permits(MAX_HEALTH_REQUESTS, "health reports");
    private final Permits nodes = new Permits(MAX_NODE_REQUESTS, "operators");
    private final ZoneAccess zone;
    private final StaticFiles files;
    private final Authenticator authenticator;
    private final OpenRequests open;
    private final LoginRoutes logins;
    private final ProjectRoutes projects;
    private final DeployRoutes deploys;
    private final OperationRoutes operations;
    private final PushRoutes pushes;
    private final ChainRpc chain;
    private final Market market;

    Routes(ZoneAccess zone, InstantSource clock, Duration checkInterval) {
        this.zone = zone;
        files = new StaticFiles(zone.config()
                .folder()
                .map(folder -> folder.resolve("console-web"))
                .filter(Files::isDirectory));
        authenticator = new Authenticator(zone, clock);
        open = new OpenRequests(authenticator);
        logins = new LoginRoutes(zone, authenticator, open, clock);
        projects = new ProjectRoutes(zone, clock);
        deploys = new DeployRoutes(zone);
        operations = new OperationRoutes(zone);
        pushes = new PushRoutes(zone, clock);
        chain = new ChainRpc(zone);
        market = new Market(parts.keep(new MarketSources(zone)));
        repeat("console-streams", open::endRevoked, checkInterval);
        repeat("console-cleanup", logins::removeExpired, CLEANUP_INTERVAL);
    }

    private void repeat(String name, Runnable task, Duration interval) {
        parts.keep(Daemon.start(name, Set.of(StateMeshException.class), () -> {
            task.run();
            return interval;
        }));
    }

    @Override
    public void serve(Exchange exchange) throws IOException, InterruptedException {
        String path = exchange.path();
        if (!path.startsWith("/api/")) {
            files.serve(exchange);
        } else if (path.equals("/api/rpc")) {
            chain.serve(exchange);
        } else if (!LoginRoutes.isCallback(exchange) && Origins.isForeign(exchange, zone.origin())) {
            throw LoginErrors.error(
                    ConsoleErrors.FORBIDDEN, "Only pages of " + zone.origin() + " may call the console's API.");
        } else if (path.startsWith(PushRoutes.PREFIX)) {
            pushes.serve(exchange);
        } else if (path.equals("/api/zone")) {
            exchange.send(descriptions.call(this::describeZone));
        } else if (path.startsWith(MARKET)) {
            exchange.send(market.handle(exchange.method(), path.substring(MARKET.length()), exchange.smallJson()));
        } else if (PUBLIC_BILLING.matcher(path).matches()) {
            servePublicBilling(exchange);
        } else if (!logins.serve(exchange)) {
            Caller caller = authenticator.require(exchange);
            open.enter(exchange, caller, StreamPermission.of(exchange));
            try {
                serveUser(exchange, caller);
            } finally {
                open.leave(exchange);
            }
        }
    }

    private void serveUser(Exchange exchange, Caller caller) throws IOException, InterruptedException {
        String path = exchange.path();
        if (path.startsWith(KubernetesProxy.PREFIX)) {
            new KubernetesProxy(zone).serve(exchange, caller.token());
        } else if (DeployRoutes.handles(path)) {
            deploys.serve(exchange, caller);
        } else if (OperationRoutes.handles(path)) {
            operations.serve(exchange, caller);
        } else if (path.startsWith(ProjectRoutes.PREFIX)) {
            projects.serve(exchange, caller);
        } else if (path.startsWith(AdminRoutes.PREFIX)) {
            AdminRoutes.serve(zone, exchange, caller);
        } else if (path.equals(DeletedStoreRoutes.PATH)) {
            DeletedStoreRoutes.serve(zone, exchange, caller);
        } else if (path.equals(CliArchive.PATH)) {
            new CliArchive(zone.config().folder()).serve(exchange);
        } else if (path.equals("/api/health")) {
            exchange.send(health(caller));
        } else if (path.startsWith(NODES)) {
            exchange.send(nodes.call(() -> workloads(caller, path.substring(NODES.length()))));
        } else if (path.startsWith(BILLING)) {
            forward(exchange, "billing service", zone.billing(), BILLING, Optional.of(caller.token()));
        } else if (path.startsWith(HISTORY)) {
            forward(exchange, "metrics history", zone.config().history(), HISTORY, Optional.of(caller.token()));
        } else {
            throw ConsoleErrors.notFound("such path");
        }
    }

    private JsonNode workloads(Caller caller, String node) {
        if (!caller.administrator() && !zone.nodesOf(caller.account()).contains(node)) {
            throw LoginErrors.error(
                    ConsoleErrors.FORBIDDEN,
                    "Only a node's operator may see what runs on it.",
                    "sign in with the wallet that owns its tower");
        }
        return Json.MAPPER.valueToTree(NodeWorkloads.read(zone.own(), node));
    }

    private JsonNode health(Caller caller) {
        if (!caller.administrator()) {
            throw LoginErrors.error(ConsoleErrors.FORBIDDEN, "Only the zone's administrator may read its health.");
        }
        return reports.call(() -> {
            try (ApiClient api = zone.as(caller.name(), caller.token())) {
                return Json.MAPPER.valueToTree(new ZoneObserver(api).report());
            }
        });
    }

    private void servePublicBilling(Exchange exchange) throws IOException, InterruptedException {
        if (!publicBilling.tryAcquire()) {
            throw ConsoleErrors.busy("The console is busy with other billing requests.");
        }
        try {
            forward(exchange, "billing service", zone.billing(), BILLING, Optional.empty());
        } finally {
            publicBilling.release();
        }
    }

    private void forward(Exchange exchange, String service, Optional<URI> base, String prefix, Optional<String> token)
            throws IOException, InterruptedException {
        URI url = Forwarder.resolve(base.orElseThrow(() -> ConsoleErrors.notFound(service)), exchange, prefix);
        new Forwarder(zone).forward(exchange, service, url, token);
    }

    private ObjectNode describeZone() {
        ZoneSettings settings = zone.settings();
        ObjectNode description = Json.object()
                .put("name", settings.name())
                .put("domain", settings.domain())
                .put("url", zone.origin())
                .put("billing", zone.billing().isPresent())
                .put("chain", zone.chainUrl().isPresent())
                .put("cliArchive", new CliArchive(zone.config().folder()).file().isPresent())
                .putNull("selfService");
        ObjectNode methods = description
                .putObject("signIn")
                .put("token", true)
                .put("wallet", false)
                .putNull("oidc");
        Map<String, String> stored = UserObjects.storedSettings(zone.own());
        try {
            SignInSettings signIn = new SignInSettings(stored);
            methods.put("wallet", signIn.isOn(SignInSetting.WALLETS));
            if (signIn.hasOidc()) {
                methods.putObject("oidc").put("name", signIn.text(SignInSetting.OIDC_NAME));
            }
            if (signIn.isOn(SignInSetting.SELF_SERVICE)) {
                description.set("selfService", ProjectRoutes.terms(signIn));
            }
        } catch (StateMeshException _) {
            methods.put("problem", "The zone's sign-in settings are invalid, so only tokens are accepted.");
        }
        return description;
    }

    @Override
    public void close() {
        parts.close();
    }
}
