// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.prometheus;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.Proxy;
import java.net.URI;
import java.util.Optional;
import javax.net.ssl.SSLSocketFactory;
import net.statemesh.machine.HttpCall;
import net.statemesh.machine.Json;

/** The HTTP API of this machine's Prometheus or Alertmanager. */
record ServerApi(String authority, SSLSocketFactory tls) {
    private static final int TIMEOUT_MILLIS = 3000;
    private static final int MAX_RESPONSE_BYTES = 16 << 20;

    Optional<String> problem() {
        try {
            get("/-/healthy");
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(authority + " does not respond: " + e.getMessage());
        }
    }

    byte[] get(String path) throws IOException {
        try (HttpCall call = open(path)) {
            return call.body(MAX_RESPONSE_BYTES).readAllBytes();
        }
    }

    void post(String path, JsonNode body) throws IOException {
        try (HttpCall call = open(path)) {
            call.postJson(Json.bytes(body));
            call.body(MAX_RESPONSE_BYTES).readAllBytes();
        }
    }

    private HttpCall open(String path) throws IOException {
        return new HttpCall(URI.create("https://" + authority + path), Proxy.NO_PROXY, TIMEOUT_MILLIS, TIMEOUT_MILLIS)
                .tls(tls);
    }
}
