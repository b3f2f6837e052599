// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.ingress;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import net.statemesh.api.application.Absent;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.route.RequestMatch;
import net.statemesh.api.route.RouteRules;
import net.statemesh.api.route.RulesJson;
import net.statemesh.api.validation.RuleValidation;
import org.jspecify.annotations.Nullable;

/**
 * A path of each host of an Ingress, with more than an Ingress's own fields can say. The master makes them of the Gateway API's routes.
 *
 * @param backends none: requests are answered by the rules, or with 503
 * @param wholePath whether a redirect or a rewrite takes the place of the whole path, and not only of this one's part of it
 */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
public record Branch(
        String path,
        boolean exact,
        RequestMatch match,
        List<Backend> backends,
        @Nullable RouteRules rules,
        boolean wholePath) {
    public static final int MAX_BACKENDS = 16;
    public static final int MAX_WEIGHT = 1_000_000;
    /** Headers, and parameters of the query; as the Gateway API has it. */
    public static final int MAX_CONDITIONS = 16;

    /**
     * A Service of the Ingress's namespace.
     *
     * @param weight its share of the requests is this, divided by the sum of all
     */
    public record Backend(String service, int port, int weight) {}

    public Branch {
        path = Objects.requireNonNullElse(path, "/");
        match = Objects.requireNonNullElse(match, RequestMatch.ANY);
        backends = Absent.list(backends);
    }

    /** The text of {@link Annotations#BRANCHES}. */
    public static String write(List<Branch> branches) {
        return RulesJson.text(branches);
    }

    /** IllegalArgumentException says what is wrong. */
    public static List<Branch> read(String text) {
        require(
                text.length() <= RuleValidation.MAX_CHARS,
                "it has " + text.length() + " characters",
                RuleValidation.MAX_CHARS + " at most");
        List<Branch> branches = Arrays.asList(RulesJson.read(text, Branch[].class));
        require(
                branches.size() <= IngressRules.MAX_PATHS,
                "it has " + branches.size() + " branches",
                IngressRules.MAX_PATHS + " at most");
        require(!branches.contains(null), "a branch is null", "an object");
        branches.forEach(Branch::check);
        return branches;
    }

    /** Its own, and where they say nothing those of the whole Ingress. */
    public @Nullable RouteRules rulesOver(@Nullable RouteRules common) {
        if (rules == null || common == null) {
            return rules == null ? common : rules;
        }
        return RulesJson.over(common, rules);
    }

    private void check() {
        require(path.startsWith("/"), "a path is '" + path + "'", "one that begins with /");
        require(
                backends.size() <= MAX_BACKENDS,
                path + " has " + backends.size() + " backends",
                MAX_BACKENDS + " at most");
        for (Backend backend : backends) {
            require(
                    backend != null && backend.service() != null,
                    "a backend of " + path + " has no service",
                    "the name of a Service");
            require(
                    backend.weight() >= 0 && backend.weight() <= MAX_WEIGHT,
                    "a weight of " + path + " is " + backend.weight(),
                    "0 to " + MAX_WEIGHT);
        }
        for (Map<String, String> values : List.of(match.headers(), match.query())) {
            require(
                    values.size() <= MAX_CONDITIONS,
                    path + " asks for " + values.size() + " values",
                    MAX_CONDITIONS + " headers and as many parameters");
            values.forEach((name, value) -> require(
                    value != null && !value.isEmpty(), "the value of " + name + " is empty", "one character or more"));
        }
        if (rules != null) {
            RuleValidation.require(rules, Entrypoint.Protocol.HTTP);
        }
    }

    private static void require(boolean holds, String found, String accepted) {
        if (!holds) {
            throw new IllegalArgumentException(found + ": accepted is " + accepted);
        }
    }
}
