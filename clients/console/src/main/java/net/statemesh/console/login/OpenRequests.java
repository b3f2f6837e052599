// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.login;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import net.statemesh.console.http.ConsoleErrors;
import net.statemesh.console.http.Exchange;

/** Limits the requests that users have open, and ends those whose login has expired or was revoked. */
public final class OpenRequests {
    /** How often {@link #endRevoked} should run. */
    public static final Duration CHECK_INTERVAL = Duration.ofSeconds(15);

    /** Each needs a connection to the API server, which has a limit for each address. */
    private static final int MAX_TOTAL = 512;

    private static final int MAX_PER_USER = 64;

    private final Map<Exchange, Caller> open = new HashMap<>();
    private final Authenticator authenticator;

    public OpenRequests(Authenticator authenticator) {
        this.authenticator = authenticator;
    }

    /** Administrators are exempt from the total, so that customers cannot lock them out. */
    public synchronized void enter(Exchange exchange, Caller caller) {
        if (open.values().stream()
                        .filter(other -> other.username().equals(caller.username()))
                        .count()
                >= MAX_PER_USER) {
            throw ConsoleErrors.busy(
                    "You have " + MAX_PER_USER + " open requests, which is the limit. Close some tabs.");
        }
        if (open.size() >= MAX_TOTAL && !caller.administrator()) {
            throw ConsoleErrors.busy("The console has " + MAX_TOTAL + " open requests, which is the limit.");
        }
        open.put(exchange, caller);
    }

    public synchronized void leave(Exchange exchange) {
        open.remove(exchange);
    }

    public void endRevoked() {
        for (Caller caller : callers()) {
            if (!authenticator.isValid(caller)) {
                end(caller::equals);
            }
        }
    }

    /** Ends the requests of one login at once. */
    void end(String login) {
        end(caller -> caller.login().equals(login));
    }

    private synchronized void end(Predicate<Caller> ended) {
        open.forEach((exchange, caller) -> {
            if (ended.test(caller)) {
                exchange.abort();
            }
        });
    }

    private synchronized Set<Caller> callers() {
        return Set.copyOf(open.values());
    }
}
