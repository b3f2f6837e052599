// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.billing;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import net.statemesh.api.access.ConsoleNames;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.billing.BillingNames;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.price.PriceList;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.client.ClientTls;
import net.statemesh.cli.client.Kubeconfig;
import net.statemesh.client.ChainClientErrors;
import net.statemesh.machine.BoundedHttpClient;
import net.statemesh.machine.Json;
import net.statemesh.machine.TcpProbe;
import net.statemesh.payments.evm.Chain;

/**
 * Calls the billing service with the credentials of the zone's API. Every failure is a {@link StateMeshException}. It
 * is thread-safe. Each instance has its own HTTP client, which the caller must close.
 */
public final class BillingApi implements AutoCloseable {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofMinutes(2);
    private static final int MAX_CANDIDATES = 8;
    private static final int MAX_RESPONSE_BYTES = 128 << 20;

    private volatile String url;
    private final List<String> candidates;
    private final Kubeconfig who;
    private final BoundedHttpClient http;

    public BillingApi(String url, Kubeconfig who) {
        this(url, List.of(), who);
    }

    /** @param candidates the URLs to which the service can fail over */
    public BillingApi(String url, List<String> candidates, Kubeconfig who) {
        this.candidates = candidates.stream()
                .filter(each -> each.matches("https://[0-9.]+:\\d+"))
                .limit(MAX_CANDIDATES)
                .toList();
        this.url = url;
        this.who = who;
        this.http = new BoundedHttpClient(
                options -> options.connectTimeout(CONNECT_TIMEOUT).sslContext(ClientTls.context(who)));
    }

    /** Returns empty if the zone is not billed. */
    public static Optional<BillingApi> find(ApiClient api) {
        try {
            return api.findPath("/api/v1/namespaces/" + PriceList.NAMESPACE + "/configmaps/" + BillingNames.CONFIG_MAP)
                    .map(found -> found.path("data"))
                    .filter(data -> data.path(BillingNames.URL_KEY).asText().startsWith("https://"))
                    .map(data -> reachable(data, api.who()));
        } catch (StateMeshException e) {
            // The permission to read the ConfigMap is installed with it.
            if (e.code().equals(ClientErrors.FORBIDDEN)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** A user who reaches the API server through the console reaches the billing service in the same way. */
    private static BillingApi reachable(JsonNode data, Kubeconfig who) {
        return who.server().getPath().equals(ConsoleNames.KUBERNETES_PATH)
                ? new BillingApi(who.server().resolve(ConsoleNames.BILLING_PATH).toString(), who)
                : new BillingApi(
                        data.path(BillingNames.URL_KEY).asText(),
                        List.of(data.path(BillingNames.CANDIDATES_KEY).asText().split(",", -1)),
                        who);
    }

    public static BillingApi require(ApiClient api) {
        return find(api)
                .orElseThrow(() -> new StateMeshException(
                        BillingErrors.NOT_ENABLED,
                        "Billing is not enabled in this zone.",
                        List.of(),
                        List.of("in a local zone: statemesh up --billing", "otherwise ask the zone administrator")));
    }

    public JsonNode get(String path) {
        return get(path, RESPONSE_TIMEOUT);
    }

    /** For optional information, which must not delay a command. */
    public JsonNode get(String path, Duration timeout) {
        return send(path, request().timeout(timeout).GET());
    }

    public JsonNode post(String path, JsonNode body) {
        return send(
                path,
                request()
                        .timeout(RESPONSE_TIMEOUT)
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(body.toString())));
    }

    /**
     * Returns the zone's own chain through this service, which also works outside the mesh. Empty if the zone settles
     * on a shared chain.
     */
    public Optional<Chain> ownChain() {
        return get("/v1/zone").path("ownChain").asBoolean()
                ? Optional.of(new Chain(
                        (method, params) -> exchange("/v1/chain", Map.of("id", 1, "method", method, "params", params))))
                : Optional.empty();
    }

    /** Returns a view of the chain that needs no credentials. It reads the zone's pot, and sends no transactions. */
    public Chain potView() {
        return new Chain((method, params) -> exchange("/payments/chain", Map.of("method", method, "params", params)));
    }

    public String url() {
        return url;
    }

    public List<String> candidates() {
        return candidates;
    }

    private JsonNode exchange(String path, Map<String, Object> request) {
        try {
            return post(path, Json.tree(request));
        } catch (StateMeshException e) {
            // This code tells the sender of a transaction that it may still succeed.
            throw e.code().equals(BillingErrors.UNAVAILABLE)
                    ? new StateMeshException(ChainClientErrors.NO_CHAIN, e.sentence(), e.evidence(), e.next(), e)
                    : e;
        }
    }

    private HttpRequest.Builder request() {
        HttpRequest.Builder request = HttpRequest.newBuilder();
        return who.token() == null ? request : request.header("Authorization", "Bearer " + who.token());
    }

    /** Only a request that was never sent is repeated on another machine. */
    private HttpResponse<byte[]> deliver(String path, HttpRequest.Builder request)
            throws IOException, InterruptedException {
        String first = url;
        try {
            return deliverTo(first + path, request);
        } catch (ConnectException | HttpConnectTimeoutException e) {
            url = candidates.stream()
                    .filter(other -> !other.equals(first))
                    .map(URI::create)
                    .filter(other -> TcpProbe.accepts(other.getHost(), other.getPort()))
                    .findFirst()
                    .orElseThrow(() -> e)
                    .toString();
            return deliverTo(url + path, request);
        }
    }

    private HttpResponse<byte[]> deliverTo(String target, HttpRequest.Builder request)
            throws IOException, InterruptedException {
        return http.streaming()
                .send(request.uri(URI.create(target)).build(), BoundedHttpClient.inMemory(MAX_RESPONSE_BYTES));
    }

    private JsonNode send(String path, HttpRequest.Builder request) {
        try {
            HttpResponse<byte[]> response = deliver(path, request);
            JsonNode body = Json.standard().readTree(response.body());
            if (response.statusCode() >= 400) {
                throw refusal(response.statusCode(), body);
            }
            return body;
        } catch (IOException e) {
            throw unavailable(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw unavailable(e);
        }
    }

    private static StateMeshException refusal(int status, JsonNode body) {
        ErrorKind kind = switch (status) {
            case 401, 403 -> ErrorKind.NOT_AUTHORISED;
            default -> status < 500 ? ErrorKind.USER : ErrorKind.PLATFORM;
        };
        return new StateMeshException(
                new ErrorCode(body.path("code").asText(BillingErrors.UNAVAILABLE.code()), kind),
                body.path("message").asText("The billing service returned status " + status + "."),
                body.path("evidence").valueStream().map(JsonNode::asText).toList(),
                body.path("next").valueStream().map(JsonNode::asText).toList());
    }

    private StateMeshException unavailable(Exception cause) {
        return new StateMeshException(
                BillingErrors.UNAVAILABLE,
                "The billing service at " + url + " does not respond. Workloads keep running.",
                List.of(Objects.toString(cause.getMessage(), "the connection failed")),
                List.of("try again later", "as the zone administrator: statemesh logs billing"),
                cause);
    }

    @Override
    public void close() {
        http.close();
    }
}
