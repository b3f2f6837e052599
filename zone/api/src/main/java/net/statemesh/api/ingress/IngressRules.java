// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.ingress;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.networking.v1.HTTPIngressPath;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressBackend;
import io.fabric8.kubernetes.api.model.networking.v1.IngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.IngressSpec;
import io.fabric8.kubernetes.api.model.networking.v1.IngressTLS;
import io.fabric8.kubernetes.api.model.networking.v1.ServiceBackendPort;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.statemesh.api.Annotations;
import net.statemesh.api.Hostnames;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.access.ConsoleNames;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.route.PathPatterns;
import net.statemesh.api.route.Refused;
import net.statemesh.api.route.RoutePath;
import net.statemesh.api.route.RouteRules;
import net.statemesh.api.route.RulesJson;
import net.statemesh.api.validation.RuleValidation;
import org.jspecify.annotations.Nullable;

/**
 * The paths of an Ingress as routers serve them. A path whose configuration cannot be applied stays in the list and is
 * marked as {@link Refused}. The list omits the paths of a canary Ingress, those of hosts that the project cannot use,
 * and those beyond {@link #MAX_PATHS}. Callers must check the Ingress's class, and which hosts the master has granted.
 *
 * @param paths branches first, then the spec's paths in order, then default backends
 * @param leftOut a warning for each part of the Ingress that is not served as written
 */
public record IngressRules(List<IngressPath> paths, List<String> leftOut) {
    /** The limit on the paths of one Ingress, because a router searches a host's paths linearly. */
    public static final int MAX_PATHS = 256;

    /** Reads an Ingress of a project that has no verified custom domains. */
    public static IngressRules of(Ingress ingress, ZoneSettings zone) {
        return of(ingress, zone, _ -> false);
    }

    /** Reads an Ingress. {@code isVerified} tests whether its project has verified a domain outside the zone. */
    public static IngressRules of(Ingress ingress, ZoneSettings zone, Predicate<String> isVerified) {
        Reader reader = new Reader(ingress, zone, isVerified);
        reader.read();
        return new IngressRules(List.copyOf(reader.paths), List.copyOf(reader.leftOut));
    }

    /** Whether an annotation such as {@code backend-protocol: HTTPS} says that the backends expect TLS. */
    public static boolean backendsSpeakTls(Ingress ingress) {
        return new ForeignAnnotations(ingress).backendsSpeakTls();
    }

    /** Parses {@link Annotations#RULES}. Throws IllegalArgumentException if it is invalid. */
    public static Optional<RouteRules> rulesOf(Ingress ingress) {
        Optional<String> text =
                Optional.ofNullable(ObjectMetadata.annotations(ingress).get(Annotations.RULES));
        if (text.filter(json -> json.length() > RuleValidation.MAX_CHARS).isPresent()) {
            throw new IllegalArgumentException("it is longer than " + RuleValidation.MAX_CHARS + " characters");
        }
        Optional<RouteRules> rules = text.map(RulesJson::read);
        rules.ifPresent(each -> RuleValidation.require(each, Entrypoint.Protocol.HTTP));
        return rules;
    }

    /** Parses {@link Annotations#BRANCHES}. Throws IllegalArgumentException if it is invalid. */
    public static List<Branch> branchesOf(Ingress ingress) {
        return readBranches(ingress);
    }

    /**
     * Returns the branches of an Ingress or an application. An invalid annotation may contain an access restriction, so
     * the result is then one branch that refuses every path.
     */
    public static List<Branch> branchesOrRefusal(HasMetadata object) {
        try {
            return readBranches(object);
        } catch (IllegalArgumentException e) {
            return List.of(Branch.refusedBelow("/", Annotations.BRANCHES + " is invalid: " + e.getMessage()));
        }
    }

    private static List<Branch> readBranches(HasMetadata object) {
        return Optional.ofNullable(ObjectMetadata.annotations(object).get(Annotations.BRANCHES))
                .map(Branch::read)
                .orElse(List.of());
    }

    public List<String> hosts() {
        return paths.stream().map(IngressPath::host).distinct().toList();
    }

    private static final class Reader {
        private static final IntOrString NO_PORT = new IntOrString(0);

        private final Ingress ingress;
        private final ZoneSettings zone;
        private final Predicate<String> isVerified;
        private final List<IngressPath> paths = new ArrayList<>();
        private final Set<String> leftOut = new LinkedHashSet<>();
        private @Nullable RouteRules common;
        /** Set if every path of the Ingress is refused. */
        private @Nullable Refused refusal;

        Reader(Ingress ingress, ZoneSettings zone, Predicate<String> isVerified) {
            this.ingress = ingress;
            this.zone = zone;
            this.isVerified = isVerified;
        }

        void read() {
            ForeignAnnotations foreign = new ForeignAnnotations(ingress);
            List<String> guards = foreign.guards();
            if (!guards.isEmpty()) {
                refuseAll("the router cannot enforce " + String.join(", ", guards) + "; express the restriction in "
                        + Annotations.RULES + ", or remove the annotation to serve all clients");
            } else if (foreign.isCanary()) {
                leftOut.add(
                        "this canary Ingress is not served, so the main Ingress keeps all requests; to split traffic, use"
                                + " statemesh deploy --canary or the weights of an HTTPRoute");
                return;
            } else if (!foreign.ignored().isEmpty()) {
                leftOut.add("annotations of other controllers have no effect: " + String.join(", ", foreign.ignored()));
            }
            try {
                common = rulesOf(ingress).orElse(null);
            } catch (IllegalArgumentException e) {
                refuseAll(Annotations.RULES + " is invalid: " + e.getMessage());
            }
            if (ingress.getSpec() != null) {
                branchesOrRefusal(ingress).forEach(branch -> hosts().forEach(host -> read(host, branch)));
                read(ingress.getSpec());
                limit();
            }
        }

        private void refuseAll(String reason) {
            refusal = new Refused(reason, Refused.Extent.PATH);
            leftOut.add("all paths of this Ingress return 500: " + reason);
        }

        private Stream<String> hosts() {
            return IngressNames.wanted(ingress, zone).stream().filter(this::accepts);
        }

        private void read(String host, Branch branch) {
            RouteRules rules = branch.rulesOver(common);
            Refused refused = branch.refused() == null ? invalid(rules) : branch.refused();
            RoutePath place = RoutePath.ofLiteral(branch.path(), branch.exact(), refused != null || guards(rules));
            if (place.refused() == null) {
                place = new RoutePath(place.path(), place.exact(), refused);
            }
            add(host, place, "", NO_PORT, branch, rules);
        }

        /**
         * Validates the merged rules of an Ingress and a branch, because two valid sets can exceed a limit together.
         */
        private static @Nullable Refused invalid(@Nullable RouteRules rules) {
            return Stream.ofNullable(rules)
                    .flatMap(each -> RuleValidation.check("rules", each, Entrypoint.Protocol.HTTP).stream())
                    .findFirst()
                    .map(violation -> new Refused(violation.sentence(), Refused.Extent.PATH))
                    .orElse(null);
        }

        private boolean guards(@Nullable RouteRules rules) {
            return refusal != null || (rules != null && rules.restrictsAccess());
        }

        private void read(IngressSpec spec) {
            for (IngressRule rule : spec.getRules()) {
                String host = IngressNames.of(rule, ingress, zone);
                if (accepts(host) && rule.getHttp() != null) {
                    rule.getHttp().getPaths().forEach(path -> read(host, placeOf(path), path.getBackend()));
                }
            }
            if (spec.getDefaultBackend() != null) {
                hosts().forEach(host -> read(host, new RoutePath("", false, null), spec.getDefaultBackend()));
            }
            spec.getTls().stream()
                    .map(IngressTLS::getSecretName)
                    .filter(secret -> secret != null && !secret.isEmpty())
                    .forEach(
                            secret -> leftOut.add(
                                    "Secret '" + secret
                                            + "' of spec.tls is not used, because routers cannot read a project's Secrets; the zone provides the certificates"));
        }

        private boolean accepts(String host) {
            if (host.equals(ConsoleNames.host(zone))) {
                leftOut.add("host '" + host + "' is not served, because the zone's console has this name");
                return false;
            }
            boolean accepted = Hostnames.isDnsName(host) && (Hostnames.isInZone(host, zone) || isVerified.test(host));
            if (!accepted) {
                leftOut.add(
                        "host '" + host + "' is not served: use a name without * that ends with ."
                                + Hostnames.suffix(zone)
                                + ", a domain that this project has verified with statemesh domains add, or no host for a generated name");
            }
            return accepted;
        }

        private RoutePath placeOf(HTTPIngressPath written) {
            String path = written.getPath() == null || written.getPath().isEmpty() ? "/" : written.getPath();
            boolean exact = "Exact".equals(written.getPathType());
            if (!exact && !"Prefix".equals(written.getPathType())) {
                return RoutePath.ofUntyped(path, guards(common));
            }
            RoutePath place = RoutePath.ofLiteral(path, exact, guards(common));
            if (place.refused() == null && PathPatterns.isPattern(place.path())) {
                leftOut.add("path '" + path + "' is not served as a pattern, and matches only these literal characters;"
                        + " use a prefix or an exact path, and no regular expression");
            }
            return place;
        }

        private void read(String host, RoutePath place, IngressBackend backend) {
            if (backend.getService() == null || backend.getService().getPort() == null) {
                add(host, place, "", NO_PORT, null, common);
                leftOut.add(paths.getLast().describe() + " has no backend: only the port of a Service is supported");
                return;
            }
            ServiceBackendPort port = backend.getService().getPort();
            boolean named = port.getName() != null && !port.getName().isEmpty();
            IntOrString target = named ? new IntOrString(port.getName()) : new IntOrString(port.getNumber());
            add(host, place, backend.getService().getName(), target, null, common);
        }

        private void add(
                String host,
                RoutePath place,
                String service,
                IntOrString port,
                @Nullable Branch branch,
                @Nullable RouteRules rules) {
            Refused own = place.refused();
            Refused refused = own == null ? refusal : own;
            paths.add(new IngressPath(
                    host, place.path(), place.exact(), service, port, branch, refused == null ? rules : null, refused));
            if (own != null) {
                String below =
                        own.extent() == Refused.Extent.SUBTREE ? ", and so does every unguarded path below it" : "";
                leftOut.add(paths.getLast().describe() + " returns 500" + below + ": " + own.reason());
            }
        }

        /**
         * Drops the paths beyond {@link #MAX_PATHS}. If a dropped path restricted access, its host refuses all
         * unrestricted paths, which would otherwise receive its requests.
         */
        private void limit() {
            if (paths.size() <= MAX_PATHS) {
                return;
            }
            List<IngressPath> excess = List.copyOf(paths.subList(MAX_PATHS, paths.size()));
            paths.subList(MAX_PATHS, paths.size()).clear();
            String reason = "only the first " + MAX_PATHS + " paths are served; move the others to a second Ingress";
            leftOut.add(reason);
            RoutePath closed = new RoutePath("/", false, new Refused(reason, Refused.Extent.SUBTREE));
            excess.stream()
                    .filter(path -> path.precedence().restricts())
                    .map(IngressPath::host)
                    .distinct()
                    .forEach(host -> add(host, closed, "", NO_PORT, null, null));
        }
    }
}
