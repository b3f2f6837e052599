// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** What a process says about itself at {@code /readyz}. */
final class ReadyPage {
    private static final int PATIENCE_MILLIS = 2_000;

    private ReadyPage() {}

    /** The first line of why it is not ready; empty also when it does not answer, which is a problem by itself. */
    static Optional<String> complaint(String hostAndPort) {
        try {
            HttpURLConnection page = (HttpURLConnection)
                    URI.create("http://" + hostAndPort + "/readyz").toURL().openConnection();
            page.setConnectTimeout(PATIENCE_MILLIS);
            page.setReadTimeout(PATIENCE_MILLIS);
            if (page.getResponseCode() != HttpURLConnection.HTTP_UNAVAILABLE) {
                return Optional.empty();
            }
            try (InputStream in = page.getErrorStream()) {
                return new String(in == null ? new byte[0] : in.readAllBytes(), StandardCharsets.UTF_8)
                        .lines()
                        .findFirst()
                        .filter(text -> !text.isEmpty());
            }
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
