// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import net.statemesh.launcher.supervisor.Listening;

/** Reads what a process reports about itself at {@code /readyz} and similar pages. */
final class ReadyPage {
    private static final int PATIENCE_MILLIS = 2_000;

    private ReadyPage() {}

    static Optional<String> unlessListening(String hostAndPort) {
        return Listening.at(hostAndPort) ? Optional.empty() : Optional.of("nothing listens at " + hostAndPort);
    }

    /** The first line of why it is not ready; also empty when it does not respond, which is a separate problem. */
    static Optional<String> complaint(String hostAndPort) {
        return lines(hostAndPort, "/readyz")
                .flatMap(lines -> lines.stream().findFirst())
                .filter(text -> !text.isEmpty());
    }

    /** The lines of a 503 response, no lines for any other status, and empty when the process does not respond. */
    static Optional<List<String>> lines(String hostAndPort, String path) {
        try {
            HttpURLConnection page = (HttpURLConnection)
                    URI.create("http://" + hostAndPort + path).toURL().openConnection();
            page.setConnectTimeout(PATIENCE_MILLIS);
            page.setReadTimeout(PATIENCE_MILLIS);
            if (page.getResponseCode() != HttpURLConnection.HTTP_UNAVAILABLE) {
                return Optional.of(List.of());
            }
            try (InputStream in = page.getErrorStream()) {
                return Optional.of(new String(in == null ? new byte[0] : in.readAllBytes(), StandardCharsets.UTF_8)
                        .lines()
                        .toList());
            }
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
