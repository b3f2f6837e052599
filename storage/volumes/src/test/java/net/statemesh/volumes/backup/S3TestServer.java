// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.backup;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import net.statemesh.api.volume.BackupAccess;
import net.statemesh.s3.S3Connection;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.retries.api.BackoffStrategy;

/** The S3 operations that backups use, on loopback, with faults on demand. The bucket is {@code vault}, and the folder {@code db}. */
public final class S3TestServer implements AutoCloseable {
    public static final BackupAccess ACCESS = new BackupAccess("us-east-1", "writer", "secret", "words");

    private static final int PAGE = 5;

    /** A listing has the method {@code LIST}. The name is relative to the folder. */
    public record Request(String method, String name, Headers headers) {
        public boolean is(String wantedMethod, String prefix) {
            return method.equals(wantedMethod) && name.startsWith(prefix);
        }

        public String accessKey() {
            return headers.getFirst("Authorization").replaceFirst(".*Credential=([^/]*).*", "$1");
        }
    }

    public sealed interface Fault {
        Fault NONE = new None();

        record None() implements Fault {}

        record Refuse(int status, String code) implements Fault {}

        /** The connection closes in the middle of the body. */
        record Cut() implements Fault {}

        /** Status 200 with this body, whatever the request was. */
        record Respond(String body) implements Fault {}
    }

    /** By name within the folder. */
    public final NavigableMap<String, byte[]> objects = new ConcurrentSkipListMap<>();

    public final List<Request> requests = new CopyOnWriteArrayList<>();

    /** The pauses that clients would have made between attempts. */
    final List<Duration> pauses = new CopyOnWriteArrayList<>();

    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private volatile Function<Request, Fault> rule = _ -> Fault.NONE;

    public S3TestServer() {
        this(null);
    }

    S3TestServer(SSLContext tls) {
        InetSocketAddress address = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0);
        try {
            server = tls == null ? HttpServer.create(address, 0) : HttpsServer.create(address, 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (server instanceof HttpsServer secure) {
            secure.setHttpsConfigurator(new HttpsConfigurator(tls));
        }
        server.setExecutor(threads);
        server.createContext("/", this::serve);
        server.start();
    }

    public String url() {
        return endpoint() + "/vault/db";
    }

    private String endpoint() {
        return (server instanceof HttpsServer ? "https" : "http") + "://127.0.0.1:"
                + server.getAddress().getPort();
    }

    /** The product's client, which records its pauses instead of making them. */
    public S3Bucket bucket(BackupAccess access) throws IOException {
        return new S3Bucket(url(), access, true, new WithoutPauses());
    }

    /** Every host name leads to this server. The lists receive the names that the client uses. */
    S3Connection anyHost(List<String> resolved, List<String> contacted) {
        return new WithoutPauses() {
            @Override
            protected InetAddress[] resolve(String host) {
                resolved.add(host);
                return new InetAddress[] {server.getAddress().getAddress()};
            }

            @Override
            protected SdkHttpClient build(UrlConnectionHttpClient.Builder http) {
                return UrlConnectionHttpClient.create(uri -> {
                    contacted.add(uri.getHost());
                    URI here = URI.create(uri.toString().replaceFirst("^\\w+://[^/?]+", endpoint()));
                    try {
                        return (HttpURLConnection) here.toURL().openConnection(Proxy.NO_PROXY);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
            }
        };
    }

    private class WithoutPauses extends S3Connection {
        @Override
        protected BackoffStrategy backoff(boolean isThrottled) {
            BackoffStrategy real = super.backoff(isThrottled);
            return attempt -> {
                if (attempt > 1) {
                    pauses.add(real.computeDelay(attempt));
                }
                return Duration.ZERO;
            };
        }
    }

    public void rule(Function<Request, Fault> newRule) {
        rule = newRule;
    }

    public void always(Predicate<Request> when, Fault fault) {
        fail(Integer.MAX_VALUE, when, fault);
    }

    public void fail(int times, Predicate<Request> when, Fault fault) {
        AtomicInteger left = new AtomicInteger(times);
        rule = request -> when.test(request) && left.getAndDecrement() > 0 ? fault : Fault.NONE;
    }

    public void recover() {
        rule = _ -> Fault.NONE;
    }

    /** Without the prefix. */
    public List<String> names(String prefix) {
        return objects.keySet().stream()
                .filter(name -> name.startsWith(prefix))
                .map(name -> name.substring(prefix.length()))
                .toList();
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            Map<String, String> query = Stream.of(
                            Objects.toString(exchange.getRequestURI().getRawQuery(), "")
                                    .split("&", -1))
                    .map(pair -> (pair + "=").split("=", -1))
                    .collect(Collectors.toMap(
                            pair -> pair[0], pair -> URLDecoder.decode(pair[1], StandardCharsets.UTF_8)));
            boolean isList = query.containsKey("list-type");
            String name = (isList
                            ? query.get("prefix")
                            : exchange.getRequestURI().getPath())
                    .replaceFirst("^(/vault)?/?db/", "");
            Request request =
                    new Request(isList ? "LIST" : exchange.getRequestMethod(), name, exchange.getRequestHeaders());
            byte[] body = exchange.getRequestBody().readAllBytes();
            requests.add(request);
            switch (rule.apply(request)) {
                case Fault.Refuse(int status, String code) -> refuse(exchange, status, code);
                case Fault.Respond(String text) -> respond(exchange, 200, bytes(text), false);
                case Fault.Cut _ -> perform(exchange, request, body, query, true);
                case Fault.None _ -> perform(exchange, request, body, query, false);
            }
        }
    }

    private void perform(HttpExchange exchange, Request request, byte[] body, Map<String, String> query, boolean isCut)
            throws IOException {
        byte[] stored = objects.get(request.name);
        switch (request.method) {
            case "LIST" ->
                respond(exchange, 200, page(request.name, query.getOrDefault("continuation-token", "")), isCut);
            case "PUT" -> {
                objects.put(request.name, body);
                exchange.sendResponseHeaders(200, -1);
            }
            case "DELETE" -> {
                objects.remove(request.name);
                exchange.sendResponseHeaders(204, -1);
            }
            default -> {
                if (stored == null) {
                    refuse(exchange, 404, "NoSuchKey");
                } else {
                    respond(exchange, 200, stored, isCut);
                }
            }
        }
    }

    private byte[] page(String prefix, String after) {
        List<String> names = objects.tailMap(after, false).keySet().stream()
                .filter(name -> name.startsWith(prefix))
                .toList();
        String more = names.size() > PAGE
                ? "<IsTruncated>true</IsTruncated><NextContinuationToken>" + names.get(PAGE - 1)
                        + "</NextContinuationToken>"
                : "<IsTruncated>false</IsTruncated>";
        return bytes(names.stream()
                .limit(PAGE)
                .map(name -> "<Contents><Key>db/" + name + "</Key></Contents>")
                .collect(Collectors.joining("", "<ListBucketResult>" + more, "</ListBucketResult>")));
    }

    private static void refuse(HttpExchange exchange, int status, String code) throws IOException {
        respond(exchange, status, bytes("<Error><Code>" + code + "</Code></Error>"), false);
    }

    private static void respond(HttpExchange exchange, int status, byte[] body, boolean isCut) throws IOException {
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body, 0, isCut ? body.length / 2 : body.length);
        exchange.getResponseBody().flush();
        if (isCut) {
            throw new IOException("the test cuts this response");
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
