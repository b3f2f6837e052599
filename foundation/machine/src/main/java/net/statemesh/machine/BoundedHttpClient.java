// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machine;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A thread-safe HTTP/1.1 client that follows no redirects unless its options say so. It keeps a thread from its first
 * request until it is closed, so an occasional request uses {@link HttpCall} instead.
 */
public final class BoundedHttpClient implements AutoCloseable {
    private final HttpClient.Builder builder;
    private @Nullable HttpClient client;
    private boolean closed;

    public BoundedHttpClient(UnaryOperator<HttpClient.Builder> options) {
        builder = options.apply(HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1));
    }

    /** Reads a whole response. The server cannot send too much, or hold the request open by sending slowly. */
    public HttpResponse<byte[]> send(HttpRequest request, long maxBytes, Duration timeout)
            throws IOException, InterruptedException {
        return send(request, inMemory(maxBytes), timeout);
    }

    /** The cause of an IOException is the original failure, or a {@link TimeoutException}. */
    public <T> HttpResponse<T> send(HttpRequest request, BodyHandler<T> body, Duration timeout)
            throws IOException, InterruptedException {
        Future<HttpResponse<T>> response = streaming().sendAsync(request, body);
        try {
            return response.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new IOException("the connection failed", e.getCause());
        } catch (TimeoutException e) {
            throw new IOException("no response within " + timeout.toSeconds() + " s", e);
        } finally {
            response.cancel(true);
        }
    }

    public static BodyHandler<byte[]> inMemory(long maxBytes) {
        return BodyHandlers.limiting(BodyHandlers.ofByteArray(), maxBytes);
    }

    /** Returns the JDK's client, for bodies that may take any time. A request's timeout ends with the headers. */
    public synchronized HttpClient streaming() {
        if (client == null) {
            client = builder.build();
            if (closed) {
                client.shutdownNow();
            }
        }
        return client;
    }

    /** Aborts open requests. Later requests fail. */
    @Override
    public synchronized void close() {
        closed = true;
        if (client != null) {
            client.shutdownNow();
        }
    }
}
