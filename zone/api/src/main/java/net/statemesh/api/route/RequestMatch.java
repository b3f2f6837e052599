// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.route;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collections;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import net.statemesh.api.application.Absent;
import org.jspecify.annotations.Nullable;

/**
 * Conditions on a request other than its path. Values must match exactly.
 *
 * @param headers by lower-case name
 * @param query the required first value of each parameter, decoded
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record RequestMatch(@Nullable String method, Map<String, String> headers, Map<String, String> query) {
    public static final RequestMatch ANY = new RequestMatch(null, Map.of(), Map.of());

    /** Follows the Gateway API's precedence. */
    public static final Comparator<RequestMatch> LEAST_SPECIFIC_FIRST = Comparator.<RequestMatch, Boolean>comparing(
                    match -> match.method != null)
            .thenComparingInt(match -> match.headers.size())
            .thenComparingInt(match -> match.query.size());

    public RequestMatch {
        Map<String, String> named = new TreeMap<>();
        Absent.map(headers).forEach((name, value) -> named.putIfAbsent(name.toLowerCase(Locale.ROOT), value));
        headers = Collections.unmodifiableMap(named);
        query = Absent.map(query);
    }
}
