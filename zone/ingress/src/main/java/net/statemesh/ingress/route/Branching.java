// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import net.statemesh.api.application.Absent;
import net.statemesh.api.route.RequestMatch;
import net.statemesh.ingress.http1.RequestHead;

/**
 * What a router needs of a {@link net.statemesh.api.ingress.Branch}.
 *
 * @param shares empty where all replicas are alike
 */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
public record Branching(RequestMatch match, List<Share> shares, boolean wholePath) {
    static final Branching NONE = new Branching(RequestMatch.ANY, List.of(), false);

    /** Replicas that get {@code weight} of so many requests as all weights make together. */
    public record Share(int weight, List<Endpoint> endpoints) {}

    public Branching {
        match = Objects.requireNonNullElse(match, RequestMatch.ANY);
        shares = Absent.list(shares);
    }

    /** @param query the request's {@link #parameters} */
    boolean fits(RequestHead request, Map<String, List<String>> query) {
        if (match.method() != null && !request.is(match.method())) {
            return false;
        }
        for (Map.Entry<String, String> header : match.headers().entrySet()) {
            if (!request.value(header.getKey()).equals(header.getValue())) {
                return false;
            }
        }
        for (Map.Entry<String, String> wanted : match.query().entrySet()) {
            if (query.getOrDefault(wanted.getKey(), List.of()).indexOf(wanted.getValue()) != 0) {
                return false;
            }
        }
        return true;
    }

    static Map<String, List<String>> parameters(RequestHead request) {
        try {
            return QueryStringDecoder.builder()
                    .semicolonIsNormalChar(true)
                    .build(request.query())
                    .parameters();
        } catch (IllegalArgumentException _) {
            return Map.of(); // a % without its two digits
        }
    }
}
