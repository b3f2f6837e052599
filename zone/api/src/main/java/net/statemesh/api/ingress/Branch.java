// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.ingress;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Arrays;
import java.util.List;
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

    /**
     * IllegalArgumentException says what is wrong.
     *
     * @param common rules of the whole Ingress, which hold where a branch says nothing else
     */
    public static List<Branch> read(String text, @Nullable RouteRules common) {
        if (text.length() > RuleValidation.MAX_CHARS) {
            throw new IllegalArgumentException("accepted are " + RuleValidation.MAX_CHARS + " characters at most");
        }
        List<Branch> branches = Arrays.asList(RulesJson.read(text, Branch[].class));
        require(!branches.contains(null), "a branch is null", "an object");
        return branches.stream().map(branch -> branch.checked(common)).toList();
    }

    private Branch checked(@Nullable RouteRules common) {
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
        RouteRules all = rules == null ? common : common == null ? rules : RulesJson.over(common, rules);
        if (all != null) {
            RuleValidation.require(all, Entrypoint.Protocol.HTTP);
        }
        return new Branch(path, exact, match, backends, all, wholePath);
    }

    private static void require(boolean holds, String found, String accepted) {
        if (!holds) {
            throw new IllegalArgumentException(found + ": accepted is " + accepted);
        }
    }
}
