// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.route.RulesJson;

/**
 * Finds the paths that lose a guard when entrypoints change, and so admit more clients. A guard is a rule that requires
 * a password, a client certificate or an allowed address. A deploy needs an explicit request for that, and a rollback
 * never does it.
 */
public final class LostGuards {
    /** The names of the rules that are guards. */
    static final List<String> RULES = List.of("allowFrom", "basicAuth", "clientAuthority");

    private LostGuards() {}

    /** Returns the paths or ports that have a kind of guard in {@code before}, and that {@code after} serves without it. */
    public static List<String> between(List<Entrypoint> before, List<Entrypoint> after) {
        return Stream.concat(before.stream(), after.stream())
                .filter(place -> serving(after, place).isPresent()
                        && !guards(after, place).containsAll(guards(before, place)))
                .map(LostGuards::describe)
                .distinct()
                .toList();
    }

    /** Guards accumulate along the paths to one port, except for an entrypoint that is {@code public}. */
    private static List<String> guards(List<Entrypoint> entrypoints, Entrypoint place) {
        return serving(entrypoints, place).stream()
                .flatMap(own -> entrypoints.stream().filter(each -> each.equals(own) || inherits(own, each)))
                .flatMap(each -> Stream.ofNullable(each.rules()))
                .flatMap(rules -> RULES.stream().filter(RulesJson.tree(rules)::has))
                .toList();
    }

    /**
     * Returns the entrypoint that receives the traffic of {@code place}: one at the same path, or else the longest
     * enclosing prefix. An exact path never serves all of a prefix.
     */
    static Optional<Entrypoint> serving(List<Entrypoint> entrypoints, Entrypoint place) {
        return entrypoints.stream()
                .filter(each -> each.collidesWith(place) || encloses(each, place))
                .max(Comparator.<Entrypoint, Boolean>comparing(place::collidesWith)
                        .thenComparingInt(each -> each.path().length()));
    }

    private static boolean inherits(Entrypoint inner, Entrypoint outer) {
        boolean isPublic =
                inner.rules() != null && Boolean.TRUE.equals(inner.rules().publicAccess());
        return !isPublic && inner.port().equals(outer.port()) && encloses(outer, inner);
    }

    private static boolean encloses(Entrypoint outer, Entrypoint inner) {
        return outer.speaks() == Entrypoint.Protocol.HTTP
                && inner.speaks() == Entrypoint.Protocol.HTTP
                && outer.pathType() == Entrypoint.PathType.PREFIX
                && Objects.equals(outer.host(), inner.host())
                && outer.covers(inner.path());
    }

    static boolean isGuarded(Entrypoint entrypoint) {
        return entrypoint.rules() != null && entrypoint.rules().restrictsAccess();
    }

    private static String describe(Entrypoint place) {
        return place.speaks() == Entrypoint.Protocol.HTTP
                ? Objects.requireNonNullElse(place.host(), "") + place.path()
                : place.speaks().word() + " port " + place.port();
    }
}
