// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.zone;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.access.ConsoleNames;
import net.statemesh.api.access.UserNames;
import net.statemesh.api.billing.BillingNames;
import net.statemesh.api.price.PriceList;
import net.statemesh.cli.access.UserObjects;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.client.ClientTls;
import net.statemesh.cli.client.Kubeconfig;
import net.statemesh.machine.BoundedHttpClient;
import org.jspecify.annotations.Nullable;

/** The zone as the console sees it. It is thread-safe, and creates clients on first use. */
public final class ZoneAccess implements AutoCloseable {
    private static final Duration CACHED = Duration.ofSeconds(2);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    private final ConsoleConfig config;
    private final Cached<ZoneSettings> settings = new Cached<>(CACHED, this::readSettings);
    private final Cached<Optional<URI>> billing = new Cached<>(CACHED, this::readBilling);
    private final Cached<Map<String, Set<String>>> nodeOwners =
            new Cached<>(CACHED, () -> NodeOwners.read(own(), settings().name(), chainUrl()));
    private @Nullable ApiClient own;
    private @Nullable Mirror<JsonNode> sourceMirror;
    private @Nullable BoundedHttpClient anonymous;

    public ZoneAccess(ConsoleConfig config) {
        this.config = config;
    }

    public ConsoleConfig config() {
        return config;
    }

    /** Returns the routers' CA as PEM, or null if this console cannot read it. */
    public @Nullable String publicAuthority() {
        Optional<Path> folder = config.folder();
        try {
            return folder.isPresent() ? Files.readString(folder.get().resolve("ca.crt")) : null;
        } catch (IOException _) {
            return null;
        }
    }

    /**
     * Returns the shared client with the console's own permissions. Callers must authorize any path that a request
     * names.
     */
    public synchronized ApiClient own() {
        Kubeconfig identity = config.identity().get();
        if (own == null || !own.who().equals(identity)) {
            // Requests may still use the previous client, so it is left to the garbage collector.
            own = new ApiClient(identity);
        }
        return own;
    }

    /** Opens a client that has only a user's token. The caller closes it. */
    public ApiClient as(String user, String token) {
        Kubeconfig identity = config.identity().get();
        return new ApiClient(new Kubeconfig(identity.server(), user, identity.authorityPem(), null, null, token));
    }

    /** Opens a client that is a developer of only this project, which must have a Source. The caller closes it. */
    public ApiClient inProject(String project) {
        return new BuildAccounts(this).open(project);
    }

    /** Returns the Sources of all projects, without the parts whose size users choose. */
    public synchronized Mirror<JsonNode> sources() {
        if (sourceMirror == null) {
            sourceMirror = new Mirror<>(this::own, "sources", ZoneAccess::reduced, () -> {});
        }
        return sourceMirror;
    }

    private static JsonNode reduced(JsonNode source) {
        source.withObject("/metadata")
                .retain(
                        "name",
                        "namespace",
                        "uid",
                        "resourceVersion",
                        "generation",
                        "creationTimestamp",
                        "deletionTimestamp");
        source.withObject("/spec").remove(List.of("settings", "build", "pullSecrets"));
        return source;
    }

    /** Returns the shared client that trusts the zone CA and has no credentials. */
    public synchronized BoundedHttpClient anonymousClient() {
        if (anonymous == null) {
            anonymous = new BoundedHttpClient(options ->
                    options.connectTimeout(CONNECT_TIMEOUT).sslContext(ClientTls.context(anonymousIdentity())));
        }
        return anonymous;
    }

    public HttpClient anonymous() {
        return anonymousClient().streaming();
    }

    public Kubeconfig anonymousIdentity() {
        Kubeconfig identity = config.identity().get();
        return new Kubeconfig(identity.server(), "anonymous", identity.authorityPem(), null, null, null);
    }

    public URI apiServer() {
        return own().who().server();
    }

    public ZoneSettings settings() {
        return settings.get();
    }

    public String origin() {
        return ConsoleNames.url(settings());
    }

    /** Returns the billing service's URL, or empty in a zone without billing. */
    public Optional<URI> billing() {
        return billing.get();
    }

    /** Returns the nodes that a user operates. Only a wallet can have any. */
    public Set<String> nodesOf(String user) {
        return !UserNames.isWallet(user)
                ? Set.of()
                : nodeOwners.get().entrySet().stream()
                        .filter(node -> node.getValue().contains(user))
                        .map(Map.Entry::getKey)
                        .collect(Collectors.toSet());
    }

    public Optional<String> chainUrl() {
        return config.ownChain().or(() -> settings().chainUrls().stream().findFirst());
    }

    /**
     * Returns empty also if the permission is missing, because some permissions are installed together with their
     * objects.
     */
    public Optional<JsonNode> read(String path) {
        return ClientErrors.unlessForbidden(() -> own().findPath(path), Optional.empty());
    }

    private ZoneSettings readSettings() {
        return UserObjects.zone(own());
    }

    private Optional<URI> readBilling() {
        return read("/api/v1/namespaces/" + PriceList.NAMESPACE + "/configmaps/" + BillingNames.CONFIG_MAP)
                .map(map -> map.path("data").path(BillingNames.URL_KEY).asText())
                .filter(url -> url.startsWith("https://"))
                .map(URI::create);
    }

    @Override
    public synchronized void close() {
        if (sourceMirror != null) {
            sourceMirror.close();
        }
        if (own != null) {
            own.close();
        }
        if (anonymous != null) {
            anonymous.close();
        }
    }
}
