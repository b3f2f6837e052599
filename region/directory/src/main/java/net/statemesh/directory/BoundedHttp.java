// SPDX-License-Identifier: Apache-2.0
package net.statemesh.directory;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import net.statemesh.machine.BoundedHttpClient;

/**
 * Requests documents from other zones. A zone cannot redirect the request, send too much, or hold it open by sending
 * slowly.
 */
public final class BoundedHttp implements AutoCloseable {
    private final BoundedHttpClient client = new BoundedHttpClient(
            options -> options.proxy(HttpClient.Builder.NO_PROXY).executor(Thread::startVirtualThread));

    public HttpResponse<byte[]> get(HttpRequest.Builder request, int maxBytes, Duration timeout)
            throws IOException, InterruptedException {
        return client.send(request.build(), maxBytes, timeout);
    }

    @Override
    public void close() {
        client.close();
    }
}
