// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Instant;
import java.util.Optional;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.pki.MutualTls;
import net.statemesh.machine.HttpCall;

/** Requests the health endpoints of control machines, as the administrator where they use TLS. */
public final class HealthProbe {
    static final int TIMEOUT_MILLIS = 5_000;

    private HealthProbe() {}

    /** Returns why the endpoint does not respond with status 200, or empty if it does. */
    public static Optional<String> problem(ZoneFolder folder, String url) {
        try {
            int status = get(folder, url).status();
            return status == HttpURLConnection.HTTP_OK
                    ? Optional.empty()
                    : Optional.of(url + " responds with status " + status);
        } catch (IOException e) {
            return Optional.of(url + " does not respond: " + e.getMessage());
        }
    }

    /** @param date the server's clock */
    record Response(int status, Instant date) {}

    static Response get(ZoneFolder folder, String url) throws IOException {
        try (HttpCall call = new HttpCall(URI.create(url), TIMEOUT_MILLIS, TIMEOUT_MILLIS)) {
            if (url.startsWith("https:")) {
                call.tls(MutualTls.administrator(folder).getSocketFactory());
            }
            return new Response(call.status(), Instant.ofEpochMilli(call.dateMillis()));
        }
    }
}
