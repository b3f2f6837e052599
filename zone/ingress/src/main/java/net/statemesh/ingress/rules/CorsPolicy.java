// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.rules;

import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.statemesh.api.route.Cors;
import net.statemesh.api.route.RouteRules;
import net.statemesh.ingress.http1.Fields;
import net.statemesh.machine.DnsNames;

/**
 * Builds CORS response headers according to the Fetch standard. Immutable. The policy is already validated, and echoed
 * values come from parsed headers, so neither contains line breaks.
 */
public final class CorsPolicy {
    private static final int MAX_ORIGIN_CHARS = 300;
    private static final int MAX_EXPOSED_NAME_CHARS = 48;
    /** Chromium caches a preflight response no longer than this. */
    private static final int MAX_AGE_SECONDS = 7200;

    private final Cors cors;
    private final boolean isForAll;
    private final boolean exposesByName;
    private final String common;

    CorsPolicy(Cors cors) {
        this.cors = cors;
        isForAll = cors.origins().contains("*");
        boolean credentials = Boolean.TRUE.equals(cors.credentials());
        exposesByName = credentials && cors.exposeHeaders().contains("*");
        common = (credentials ? "Access-Control-Allow-Credentials: true\r\n" : "")
                + line("Access-Control-Expose-Headers", exposesByName ? "" : String.join(", ", cors.exposeHeaders()));
    }

    /** With credentials, browsers take {@code *} literally, so the headers of the response are listed instead. */
    public String exposedLines(Fields response) {
        return exposesByName
                ? line(
                        "Access-Control-Expose-Headers",
                        IntStream.range(0, response.count())
                                .mapToObj(response::nameText)
                                .distinct()
                                .filter(name -> name.length() <= MAX_EXPOSED_NAME_CHARS)
                                .limit(RouteRules.MAX_ITEMS)
                                .collect(Collectors.joining(", ")))
                : "";
    }

    /**
     * Returns the headers for every response. Disallowed origins get {@code Vary} too, so that caches keep origins
     * apart.
     */
    public String lines(String origin) {
        if (isForAll) {
            return "Access-Control-Allow-Origin: *\r\n" + common;
        }
        return allows(origin)
                ? "Vary: Origin\r\nAccess-Control-Allow-Origin: " + origin + "\r\n" + common
                : "Vary: Origin\r\n";
    }

    /** Returns the headers that a preflight response adds to {@link #lines}. The browser enforces them. */
    public String preflightLines(String method, String headers) {
        return line("Access-Control-Allow-Methods", allowed(cors.methods(), method))
                + line("Access-Control-Allow-Headers", allowed(cors.headers(), headers))
                + "Vary: Access-Control-Request-Method, Access-Control-Request-Headers\r\nAccess-Control-Max-Age: "
                + Objects.requireNonNullElse(cors.maxAgeSeconds(), MAX_AGE_SECONDS) + "\r\n";
    }

    /**
     * A literal {@code *} would not cover requests with credentials, nor the Authorization header, so the request is
     * echoed.
     */
    private static String allowed(List<String> configured, String requested) {
        return configured.isEmpty() || configured.contains("*") ? requested : String.join(", ", configured);
    }

    private boolean allows(String origin) {
        if (origin.length() > MAX_ORIGIN_CHARS) {
            return false;
        }
        for (String allowed : cors.origins()) {
            if (allowed.equals(origin) || isBelow(origin, allowed)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isBelow(String origin, String wildcard) {
        int star = wildcard.indexOf('*');
        int end = origin.length() - (wildcard.length() - star - 1);
        return star > 0
                && end > star
                && origin.startsWith(wildcard.substring(0, star))
                && origin.endsWith(wildcard.substring(star + 1))
                && DnsNames.isName(origin.substring(star, end));
    }

    private static String line(String name, String value) {
        return value.isEmpty() ? "" : name + ": " + value + "\r\n";
    }
}
