// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Instant;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.pki.MutualTls;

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
        HttpURLConnection connection =
                (HttpURLConnection) URI.create(url).toURL().openConnection();
        try {
            connection.setConnectTimeout(TIMEOUT_MILLIS);
            connection.setReadTimeout(TIMEOUT_MILLIS);
            if (connection instanceof HttpsURLConnection secure) {
                secure.setSSLSocketFactory(MutualTls.administrator(folder).getSocketFactory());
            }
            return new Response(connection.getResponseCode(), Instant.ofEpochMilli(connection.getDate()));
        } finally {
            connection.disconnect();
        }
    }
}
