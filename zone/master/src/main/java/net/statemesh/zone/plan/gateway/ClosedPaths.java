// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.gateway;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.statemesh.api.Annotations;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.ingress.Branch;
import net.statemesh.api.ingress.IngressRules;
import net.statemesh.api.route.Refused;
import net.statemesh.api.route.RulesJson;
import net.statemesh.api.validation.RuleValidation;

/**
 * The restricted paths of a Gateway API route whose Ingress the API server refuses. Ingresses and applications on the
 * route's hosts carry them as refused branches: annotated paths that return 500 and need no quota. The reason of such a
 * branch names the route, so the master keeps no state about them.
 *
 * @param kind the kind of the route
 * @param route the name of the route
 */
public record ClosedPaths(String kind, String route) {
    private static final String REASON = "the API server refused the Ingress of ";
    private static final Pattern MARK =
            Pattern.compile(REASON + "(" + String.join("|", GatewayApi.ROUTES) + ") '([^']+)'");

    /** The routes whose closed paths an object carries. */
    public static List<ClosedPaths> in(HasMetadata carrier) {
        return carriedBy(carrier).stream()
                .flatMap(branch -> markOf(branch).stream())
                .distinct()
                .toList();
    }

    static List<Branch> carriedBy(HasMetadata carrier) {
        return branches(carrier).stream()
                .flatMap(List::stream)
                .filter(branch -> markOf(branch).isPresent())
                .toList();
    }

    /**
     * Adds the paths that {@code refused}, the route's own Ingress, would have restricted. Returns {@code carrier} if
     * nothing changes.
     */
    public <T extends HasMetadata> T addTo(T carrier, Ingress refused) {
        boolean isGuarded = IngressRules.rulesOf(refused)
                .filter(rules -> rules.restrictsAccess())
                .isPresent();
        return replace(
                carrier,
                branches(refused).orElseThrow().stream()
                        .filter(branch -> markOf(branch).isEmpty() && (isGuarded || restricts(branch)))
                        .map(this::closed)
                        .distinct()
                        .toList());
    }

    /** Returns {@code carrier} if it has none of the route's paths. */
    public <T extends HasMetadata> T removeFrom(T carrier) {
        return replace(carrier, List.of());
    }

    private static boolean restricts(Branch branch) {
        return branch.refused() == null
                ? branch.rules() != null && branch.rules().restrictsAccess()
                : branch.refused().extent() != Refused.Extent.FALLBACK;
    }

    private Branch closed(Branch branch) {
        return branch.refused() != null && branch.refused().extent() == Refused.Extent.SUBTREE
                ? Branch.refusedBelow(branch.path(), reason())
                : Branch.refusedAt(branch.path(), branch.exact(), branch.match(), reason());
    }

    private String reason() {
        return REASON + kind + " '" + route + "'";
    }

    private <T extends HasMetadata> T replace(T carrier, List<Branch> closed) {
        List<Branch> before = branches(carrier).orElse(null);
        if (before == null) {
            // Routers already close the hosts of an object whose annotation they cannot read.
            return carrier;
        }
        List<Branch> others = before.stream().filter(branch -> !isOwn(branch)).toList();
        List<Branch> own =
                closed.isEmpty() || fits(concat(others, closed)) ? closed : List.of(Branch.refusedBelow("/", reason()));
        if (own.equals(before.stream().filter(this::isOwn).toList())) {
            return carrier;
        }
        List<Branch> after = concat(others, own);
        var metadata = carrier.getMetadata().edit().removeFromAnnotations(Annotations.BRANCHES);
        if (!after.isEmpty()) {
            metadata.addToAnnotations(Annotations.BRANCHES, Branch.write(after));
        }
        T changed = Serialization.clone(carrier);
        changed.setMetadata(metadata.build());
        return changed;
    }

    static List<Branch> concat(List<Branch> first, List<Branch> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    private static boolean fits(List<Branch> branches) {
        return branches.size() <= IngressRules.MAX_PATHS
                && Branch.write(branches).length() <= RuleValidation.MAX_CHARS;
    }

    private boolean isOwn(Branch branch) {
        return markOf(branch).filter(this::equals).isPresent();
    }

    private static Optional<ClosedPaths> markOf(Branch branch) {
        return Optional.ofNullable(branch.refused())
                .map(refused -> MARK.matcher(refused.reason()))
                .filter(Matcher::matches)
                .map(mark -> new ClosedPaths(mark.group(1), mark.group(2)));
    }

    /**
     * Empty if the annotation is malformed. Its limits are not checked, so that closed paths that exceed them can be
     * removed again.
     */
    private static Optional<List<Branch>> branches(HasMetadata carrier) {
        String text = Optional.ofNullable(ObjectMetadata.annotations(carrier).get(Annotations.BRANCHES))
                .orElse("[]");
        try {
            return Optional.of(Arrays.asList(RulesJson.read(text, Branch[].class)))
                    .filter(branches -> branches.stream().allMatch(Objects::nonNull));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
