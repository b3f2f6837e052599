// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge.service;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.client.ChainClient;
import net.statemesh.client.ChainClientErrors;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.evm.Rpc;

/** Spaces out the requests to a provider. Errors name only its host and port, because URLs often contain API keys. */
public final class ProviderRpc implements Rpc {
    private final ChainClient client;
    private final long intervalNanos;
    private long nextNanos = System.nanoTime();

    public ProviderRpc(String url, int requestsPerSecond) {
        client = new ChainClient(url);
        intervalNanos = TimeUnit.SECONDS.toNanos(1) / requestsPerSecond;
    }

    static String server(String url) {
        return url.replaceFirst("^\\w+://([^/]*@)?", "")
                .replaceFirst("[/?#].*", "")
                .toLowerCase(Locale.ROOT);
    }

    @Override
    public JsonNode exchange(String method, Object... params) {
        try {
            long now = System.nanoTime();
            TimeUnit.NANOSECONDS.sleep(reserve(now));
            return client.exchange(method, params);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw failed(method);
        } catch (StateMeshException _) {
            throw failed(method);
        }
    }

    synchronized long reserve(long nowNanos) {
        long wait = Math.max(0, nextNanos - nowNanos);
        nextNanos = nowNanos + wait + intervalNanos;
        return wait;
    }

    private StateMeshException failed(String method) {
        return PaymentErrors.error(
                ChainClientErrors.NO_CHAIN,
                "The node at " + server(client.url()) + " does not respond to " + method
                        + ", or returns an HTTP error.",
                "check its URL, its API key and its rate limit");
    }
}
