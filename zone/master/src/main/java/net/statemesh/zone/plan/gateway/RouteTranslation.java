// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import net.statemesh.api.Annotations;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.ingress.Branch;
import net.statemesh.api.ingress.IngressRules;
import net.statemesh.api.route.Refused;
import net.statemesh.api.route.RouteRules;
import net.statemesh.api.route.RulesJson;
import net.statemesh.api.validation.RuleValidation;
import org.jspecify.annotations.Nullable;

/**
 * The hosts and paths (branches) of the Ingress for a Gateway API route. If the route or one of its rules is refused,
 * its paths stay and return 500. {@link #unattached} has the exceptions.
 *
 * @param hosts an empty host stands for a generated name
 * @param rules the value of {@link Annotations#RULES}
 * @param problems why the route or some of its rules are refused
 */
record RouteTranslation(
        List<String> hosts, List<Branch> branches, @Nullable String rules, List<String> problems) {
    /**
     * The API server accepts 256 KiB of annotations. Each annotation is limited in characters, which can take three
     * bytes.
     */
    private static final int MAX_ANNOTATION_BYTES = 128 << 10;

    /** @param hasHttpsRoute tests whether a route of the namespace serves a host on an HTTPS listener */
    static RouteTranslation of(
            JsonNode route, Collection<Attachment> parents, Predicate<String> hasHttpsRoute, References references) {
        RouteBranches written = RouteBranches.of(route, references);
        List<Attachment.Listener> listeners =
                parents.stream().flatMap(parent -> parent.listeners().stream()).toList();
        if (listeners.isEmpty()) {
            return unattached(route, parents, written);
        }
        List<String> attached = listeners.stream()
                .flatMap(listener -> listener.hosts().stream())
                .distinct()
                .toList();
        boolean isPlainOnly = listeners.stream().noneMatch(Attachment.Listener::isHttps);
        RouteTranslation served = withoutRedundantRedirects(attached, written, isPlainOnly, hasHttpsRoute);
        try {
            return served.within(rules(route, listeners, references));
        } catch (IllegalArgumentException e) {
            return refused(served.hosts(), written.entries(), String.valueOf(e.getMessage()));
        }
    }

    /** Whether any request reaches a backend or a redirect. */
    boolean servesAnything() {
        return branches.stream().anyMatch(branch -> branch.refused() == null);
    }

    /**
     * Every branch applies to every host, so a host is left out if it needs no branch, and a branch if any remaining
     * host must not have it.
     */
    private static RouteTranslation withoutRedundantRedirects(
            List<String> attached, RouteBranches written, boolean isPlainOnly, Predicate<String> hasHttpsRoute) {
        record Check(boolean isPlainOnly, Predicate<String> hasHttpsRoute) {
            boolean applies(RouteBranches.Entry entry, String host) {
                return entry.redirect()
                        .filter(redirect -> redirect.isRedundantFor(host, isPlainOnly, hasHttpsRoute))
                        .isEmpty();
            }
        }
        Check check = new Check(isPlainOnly, hasHttpsRoute);
        List<String> hosts = attached.stream()
                .filter(host -> written.entries().stream().anyMatch(entry -> check.applies(entry, host)))
                .toList();
        List<Branch> branches = written.entries().stream()
                .filter(entry -> hosts.stream().allMatch(host -> check.applies(entry, host)))
                .map(RouteBranches.Entry::branch)
                .toList();
        return new RouteTranslation(hosts, branches, null, written.problems());
    }

    /**
     * A route that no listener accepts keeps its paths, except redirects, on the non-wildcard hosts that it names. It
     * displaces another route at the same path only if it may have restricted access. Without any of the zone's
     * Gateways as a parent, it keeps them only if it has {@link Annotations#RULES}.
     */
    private static RouteTranslation unattached(JsonNode route, Collection<Attachment> parents, RouteBranches written) {
        boolean isAnnotated = annotation(route).isPresent();
        List<String> hosts = route.at("/spec/hostnames").isEmpty()
                ? parents.stream()
                        .flatMap(parent -> parent.namedHosts().stream())
                        .toList()
                : route.at("/spec/hostnames")
                        .valueStream()
                        .map(JsonNode::asText)
                        .toList();
        List<RouteBranches.Entry> entries = written.entries().stream()
                .filter(entry -> entry.redirect().isEmpty() && (isAnnotated || !parents.isEmpty()))
                .toList();
        RouteTranslation refused = refused(
                hosts.stream().filter(host -> !host.startsWith("*")).distinct().toList(),
                entries,
                "no listener of a Gateway accepts the route");
        if (isAnnotated || !written.problems().isEmpty()) {
            return refused;
        }
        List<Branch> yielding = refused.branches().stream()
                .map(branch -> new Branch(
                        branch.path(),
                        branch.exact(),
                        branch.match(),
                        List.of(),
                        null,
                        false,
                        new Refused(refused.problems().getFirst(), Refused.Extent.FALLBACK),
                        null))
                .toList();
        return new RouteTranslation(refused.hosts(), yielding, null, refused.problems());
    }

    private static RouteTranslation refused(List<String> hosts, List<RouteBranches.Entry> entries, String problem) {
        String reason = RouteBranches.brief(problem);
        List<Branch> branches = entries.stream()
                .map(entry -> entry.match().refused(reason))
                .distinct()
                .toList();
        try {
            return new RouteTranslation(hosts, branches, null, List.of(problem)).within(null);
        } catch (IllegalArgumentException _) {
            return new RouteTranslation(hosts, List.of(Branch.refusedBelow("/", reason)), null, List.of(problem));
        }
    }

    /**
     * Adds the rules of the whole route. Throws IllegalArgumentException if the result exceeds the limits of an
     * Ingress.
     */
    private RouteTranslation within(@Nullable String commonRules) {
        if (hosts.size() * branches.size() > IngressRules.MAX_PATHS) {
            throw new IllegalArgumentException("the route has " + branches.size() + " matches on " + hosts.size()
                    + " hosts, but at most " + IngressRules.MAX_PATHS + " combinations are supported; split it");
        }
        String text = Branch.write(branches);
        List<Branch> checked = Branch.read(text);
        int bytes = (text + Objects.requireNonNullElse(commonRules, "")).getBytes(StandardCharsets.UTF_8).length;
        if (bytes > MAX_ANNOTATION_BYTES) {
            throw new IllegalArgumentException("the route's matches and rules take " + bytes + " bytes, but at most "
                    + MAX_ANNOTATION_BYTES + " are supported; split it");
        }
        return new RouteTranslation(hosts, checked, commonRules, problems);
    }

    private static Optional<String> annotation(JsonNode route) {
        return Optional.ofNullable(
                route.at("/metadata/annotations").path(Annotations.RULES).textValue());
    }

    /**
     * The annotation, plus the client certificates that any listener requires: all listeners share one port, so the
     * strictest decides.
     */
    private static @Nullable String rules(JsonNode route, List<Attachment.Listener> listeners, References references) {
        List<String> authorities = listeners.stream()
                .flatMap(listener -> ClientValidation.of(listener.gateway(), listener.spec(), references).stream())
                .distinct()
                .toList();
        Optional<String> written = annotation(route);
        Optional<RouteRules> own = written.map(RouteTranslation::validated);
        if (authorities.isEmpty()) {
            return written.orElse(null);
        }
        if (authorities.size() > 1 || own.map(RouteRules::clientAuthority).isPresent()) {
            throw new IllegalArgumentException(
                    "the listeners and " + Annotations.RULES
                            + " name more than one set of CAs for client certificates; keep one, or select a listener with sectionName");
        }
        ObjectNode merged = own.map(RulesJson::tree).orElseGet(JsonNodeFactory.instance::objectNode);
        String text = merged.put("clientAuthority", authorities.getFirst()).toString();
        validated(text);
        return text;
    }

    private static RouteRules validated(String text) {
        try {
            if (text.length() > RuleValidation.MAX_CHARS) {
                throw new IllegalArgumentException("it must have at most " + RuleValidation.MAX_CHARS + " characters");
            }
            RouteRules rules = RulesJson.read(text);
            RuleValidation.require(rules, Entrypoint.Protocol.HTTP);
            return rules;
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(Annotations.RULES + " is invalid: " + e.getMessage(), e);
        }
    }
}
