// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.prometheus;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.machine.Json;
import net.statemesh.machine.Webhook;
import org.jspecify.annotations.Nullable;

/**
 * Where the administrator receives alerts. An empty URL is not used.
 *
 * @param revision differs each time that the receiver is set
 * @param heartbeat receives only the alert {@code Watchdog}
 */
public record AlertReceiver(
        String revision,
        String webhook,
        String heartbeat,
        @Nullable Email email) {
    /** Recipients and their mail server, as HOST:PORT. */
    public record Email(List<String> to, String from, String server, String user, String password) {
        private static final int MAX_RECIPIENTS = 20;
        private static final int MAX_PORT = 65_535;
        private static final String ADDRESS = "[\\w.+'=-]{1,64}@[A-Za-z0-9.-]{1,253}";
        private static final String PRINTABLE = "[^\\p{C}\\p{Zl}\\p{Zp}]*";

        public Email {
            to = List.copyOf(to);
            require(
                    !to.isEmpty() && to.size() <= MAX_RECIPIENTS,
                    "The number of --email options",
                    "1 to " + MAX_RECIPIENTS);
            to.forEach(each ->
                    require(each.matches(ADDRESS), "--email '" + each + "'", "an address such as ops@example.com"));
            require(from.matches(ADDRESS), "--from '" + from + "'", "an address such as zone@example.com");
            require(
                    server.matches("([A-Za-z0-9.-]{1,253}|\\[[0-9a-fA-F:]+]):[1-9]\\d{0,4}")
                            && Integer.parseInt(server.substring(server.lastIndexOf(':') + 1)) <= MAX_PORT,
                    "--smtp '" + server.replaceFirst(".*@", "") + "'",
                    "HOST:PORT without a login, such as smtp.example.com:587");
            require(
                    user.isEmpty() == password.isEmpty() && (user + password).matches(PRINTABLE),
                    "The SMTP login",
                    "both --smtp-user and --smtp-password-file, with printable characters, or neither");
        }

        /** Port 465 begins with TLS, and does not offer STARTTLS. */
        boolean needsStartTls() {
            return !server.matches("(localhost|127\\.0\\.0\\.1|\\[::1]):\\d+|.*:465");
        }

        @Override
        public String toString() {
            return "email to " + String.join(", ", to) + " through " + server;
        }
    }

    public AlertReceiver {
        require(!webhook.isEmpty() || email != null, "An empty receiver", "--webhook-file, --email, or both");
        requireUrl("--webhook-file", webhook);
        requireUrl("--heartbeat-file", heartbeat);
    }

    /** Describes it without secrets. Some services put theirs into the host name. */
    @Override
    public String toString() {
        return Stream.of(
                        webhook.isEmpty() ? "" : "webhook",
                        Objects.toString(email, ""),
                        heartbeat.isEmpty() ? "" : "heartbeat")
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("; "));
    }

    /** A parser's message would quote the secrets. */
    static AlertReceiver parse(byte[] json) throws IOException {
        try {
            return Json.tolerant().readValue(json, AlertReceiver.class);
        } catch (IOException _) {
            throw new IOException("the stored receiver is damaged; run 'statemesh zone alerts set' again");
        }
    }

    private static void requireUrl(String option, String url) {
        try {
            if (!url.isEmpty()) {
                Webhook.parse(url, true);
            }
        } catch (IllegalArgumentException e) {
            throw new StateMeshException(
                    LauncherErrors.BAD_OPTION,
                    "The content of " + option + " is not accepted. " + e.getMessage(),
                    List.of(Webhook.accepted(true)),
                    List.of());
        }
    }

    private static void require(boolean isValid, String what, String accepted) {
        if (!isValid) {
            throw new StateMeshException(
                    LauncherErrors.BAD_OPTION,
                    what + " is not accepted.",
                    List.of("accepted: " + accepted),
                    List.of("statemesh zone alerts set --help"));
        }
    }
}
