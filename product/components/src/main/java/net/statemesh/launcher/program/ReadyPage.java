// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import net.statemesh.launcher.supervisor.Listening;
import net.statemesh.machine.HttpCall;

/** Reads what a process reports about itself at {@code /readyz} and similar pages. */
final class ReadyPage {
    private static final int PATIENCE_MILLIS = 2_000;
    private static final int MAX_BYTES = 1 << 20;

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
        try (HttpCall page =
                new HttpCall(URI.create("http://" + hostAndPort + path), PATIENCE_MILLIS, PATIENCE_MILLIS)) {
            return Optional.of(
                    page.status() == HttpURLConnection.HTTP_UNAVAILABLE
                            ? page.text(MAX_BYTES).lines().toList()
                            : List.of());
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
