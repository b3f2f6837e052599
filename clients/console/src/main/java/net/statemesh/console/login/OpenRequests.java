// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.login;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.console.http.ConsoleErrors;
import net.statemesh.console.http.Exchange;

/**
 * Limits the requests that users have open, and ends those whose login or permission has gone. API servers check both
 * only at the start.
 */
public final class OpenRequests {
    public static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);

    /** Each needs a connection to the API server, which has a limit for each address. */
    public static final int MAX_TOTAL = 512;

    public static final int MAX_PER_USER = 64;

    private record Access(Caller caller, Optional<JsonNode> permission) {}

    private final Map<Exchange, Access> open = new LinkedHashMap<>();
    private final Authenticator authenticator;

    public OpenRequests(Authenticator authenticator) {
        this.authenticator = authenticator;
    }

    /**
     * If the console is full, the user with the most requests loses the oldest one, so that a few users cannot lock out
     * the others. A user who has about as many is refused instead.
     *
     * @param permission the resource attributes that the caller needs for as long as the request is open
     */
    public synchronized void enter(Exchange exchange, Caller caller, Optional<JsonNode> permission) {
        Map<String, List<Exchange>> byUser = new HashMap<>();
        open.forEach((each, access) -> byUser.computeIfAbsent(access.caller.username(), _ -> new ArrayList<>())
                .add(each));
        int own = byUser.getOrDefault(caller.username(), List.of()).size();
        if (own >= MAX_PER_USER) {
            throw ConsoleErrors.busy(
                    "You have " + MAX_PER_USER + " open requests, which is the limit. Close some tabs.");
        }
        if (open.size() >= MAX_TOTAL) {
            List<Exchange> most = Collections.max(byUser.values(), Comparator.comparingInt(List::size));
            if (most.size() <= own + 1 && !caller.administrator()) {
                throw ConsoleErrors.busy("The console has " + MAX_TOTAL + " open requests, which is the limit.");
            }
            open.remove(most.getFirst());
            most.getFirst().cancel();
        }
        open.put(exchange, new Access(caller, permission));
    }

    public synchronized void leave(Exchange exchange) {
        open.remove(exchange);
    }

    /**
     * Only a request that the API server has allowed can lose its permission. Any other request stays open, so that
     * its client receives the API server's refusal.
     */
    public void endRevoked() {
        Map<Caller, Boolean> valid = new HashMap<>();
        Map<Access, Boolean> permitted = new HashMap<>();
        snapshot().forEach((exchange, access) -> {
            if (!valid.computeIfAbsent(access.caller, authenticator::isValid)
                    || (exchange.isStreaming() && !permitted.computeIfAbsent(access, this::isPermitted))) {
                exchange.cancel();
            }
        });
    }

    /** Ends the requests of one login at once. */
    synchronized void end(String login) {
        open.forEach((exchange, access) -> {
            if (access.caller.login().equals(login)) {
                exchange.cancel();
            }
        });
    }

    private boolean isPermitted(Access access) {
        return access.permission.isEmpty() || authenticator.may(access.caller, access.permission.get());
    }

    private synchronized Map<Exchange, Access> snapshot() {
        return Map.copyOf(open);
    }
}
