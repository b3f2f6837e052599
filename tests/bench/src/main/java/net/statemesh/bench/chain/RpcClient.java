// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.chain;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import net.statemesh.evm.type.Bytes;
import net.statemesh.machine.Json;

/**
 * As much of a client as a load needs. Any thread may call. It shares the processors with what is measured, so it blocks on the JDK's old
 * connections: the new client hands each request from thread to thread.
 */
final class RpcClient {
    private final URI uri;

    RpcClient(URI uri) {
        this.uri = uri;
    }

    JsonNode call(String method, String params) throws IOException, InterruptedException {
        String request = "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"" + method + "\",\"params\":" + params + "}";
        JsonNode answer = post(request.getBytes(StandardCharsets.UTF_8));
        if (answer.has("error")) {
            throw new IOException(method + ": " + answer.get("error"));
        }
        return answer.get("result");
    }

    /** Sends transactions in one request; answers how many were taken. */
    int send(List<Bytes> transactions) throws IOException, InterruptedException {
        return send(request(transactions));
    }

    static byte[] request(List<Bytes> transactions) {
        return transactions.stream()
                .map(each -> "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"eth_sendRawTransaction\",\"params\":[\"" + each
                        + "\"]}")
                .collect(Collectors.joining(",", "[", "]"))
                .getBytes(StandardCharsets.UTF_8);
    }

    /** The same for a {@link #request} that was made before. */
    int send(byte[] request) throws IOException {
        JsonNode answers = post(request);
        int taken = 0;
        for (JsonNode answer : answers) {
            taken += answer.has("result") ? 1 : 0;
        }
        return taken;
    }

    private JsonNode post(byte[] body) throws IOException {
        URLConnection connection = uri.toURL().openConnection(Proxy.NO_PROXY);
        connection.setRequestProperty("content-type", "application/json");
        connection.setDoOutput(true);
        try (OutputStream out = connection.getOutputStream()) {
            out.write(body);
        }
        try (InputStream in = connection.getInputStream()) {
            return Json.standard().readTree(in.readAllBytes());
        }
    }
}
