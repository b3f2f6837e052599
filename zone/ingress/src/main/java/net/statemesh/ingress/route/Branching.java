// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import net.statemesh.api.application.Absent;
import net.statemesh.api.route.RequestMatch;
import net.statemesh.ingress.http1.RequestHead;
import org.jspecify.annotations.Nullable;

/**
 * The router's view of a {@link net.statemesh.api.ingress.Branch}.
 *
 * @param shares the weighted backends; empty if traffic is not split
 * @param timeoutMillis how long a backend may take to start its response; null for the default
 * @param backend the names of the path's Services, if sticky sessions must distinguish them
 */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
public record Branching(
        RequestMatch match,
        List<Share> shares,
        boolean wholePath,
        @Nullable Integer timeoutMillis,
        @Nullable String backend) {
    static final Branching NONE = new Branching(RequestMatch.ANY, List.of(), false);

    /**
     * Replicas that get {@code weight} requests out of the sum of all weights.
     *
     * @param missing whether the backend does not exist, so that these requests get an error
     */
    public record Share(
            int weight,
            List<Endpoint> endpoints,

            @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
            boolean missing) {
        public Share(int weight, List<Endpoint> endpoints) {
            this(weight, endpoints, false);
        }
    }

    public Branching(RequestMatch match, List<Share> shares, boolean wholePath) {
        this(match, shares, wholePath, null, null);
    }

    public Branching {
        match = Objects.requireNonNullElse(match, RequestMatch.ANY);
        shares = Absent.list(shares);
    }

    /** Whether the request matches. {@code query} holds its {@link #parameters}. */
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
            return Map.of(); // a malformed percent escape
        }
    }
}
