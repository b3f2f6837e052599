// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.ingress;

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
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import net.statemesh.api.Annotations;
import net.statemesh.api.Hostnames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.route.RouteRules;
import net.statemesh.api.route.RulesJson;
import net.statemesh.api.validation.RuleValidation;

/**
 * What an Ingress asks for, as far as routers can do it.
 *
 * @param paths in the order in which they are written, default backends last
 * @param leftOut a sentence for each thing that is not served
 */
public record IngressRules(List<IngressPath> paths, List<String> leftOut) {
    /** Of one Ingress: a router compares a request with the paths of its host one by one. */
    public static final int MAX_PATHS = 256;

    private static final Pattern EXPRESSION = Pattern.compile("[*()|^$\\[\\]?{}\\\\]");
    /** Annotations of other controllers. */
    private static final Pattern FOREIGN =
            Pattern.compile("(.*\\.)?(ingress\\.kubernetes\\.io|nginx\\.org|haproxy\\.org|konghq\\.com)/.*");
    /** Those among them that keep visitors out: without them, what they guard would be open to everybody. */
    private static final Pattern GUARD = Pattern.compile(
            ".*/(.*auth-.*|.*(white|allow|black|deny)-?list.*|.*-snippets?|router\\.middlewares|plugins|inbound-cidrs)");

    public static IngressRules of(Ingress ingress, ZoneSettings zone) {
        List<String> foreign =
                Objects.requireNonNullElse(ingress.getMetadata().getAnnotations(), Map.<String, String>of())
                        .keySet()
                        .stream()
                        .filter(FOREIGN.asMatchPredicate())
                        .sorted()
                        .toList();
        List<String> guards = foreign.stream().filter(GUARD.asMatchPredicate()).toList();
        if (!guards.isEmpty()) {
            return new IngressRules(
                    List.of(),
                    List.of("nothing is served, because the router cannot keep visitors out as "
                            + String.join(", ", guards) + " may ask; remove that to serve everybody, or say it in "
                            + Annotations.RULES));
        }
        try {
            rulesOf(ingress);
        } catch (IllegalArgumentException e) {
            return new IngressRules(
                    List.of(),
                    List.of("nothing is served until " + Annotations.RULES + " is mended: " + e.getMessage()));
        }
        List<Branch> branches;
        try {
            branches = branchesOf(ingress);
        } catch (IllegalArgumentException e) {
            return new IngressRules(
                    List.of(),
                    List.of("nothing is served until " + Annotations.BRANCHES + " is mended: " + e.getMessage()));
        }
        Reader reader = new Reader(ingress, zone);
        if (ingress.getSpec() != null) {
            reader.read(branches);
            reader.read(ingress.getSpec());
        }
        if (!foreign.isEmpty()) {
            reader.leftOut.add("annotations of other controllers have no effect: " + String.join(", ", foreign));
        }
        return new IngressRules(List.copyOf(reader.paths), List.copyOf(reader.leftOut));
    }

    /** Those of {@link Annotations#RULES}; IllegalArgumentException says what is wrong with them. */
    public static Optional<RouteRules> rulesOf(Ingress ingress) {
        Optional<String> text = Optional.ofNullable(ingress.getMetadata().getAnnotations())
                .map(annotations -> annotations.get(Annotations.RULES));
        if (text.filter(json -> json.length() > RuleValidation.MAX_CHARS).isPresent()) {
            throw new IllegalArgumentException("accepted are " + RuleValidation.MAX_CHARS + " characters at most");
        }
        Optional<RouteRules> rules = text.map(RulesJson::read);
        rules.ifPresent(each -> RuleValidation.require(each, Entrypoint.Protocol.HTTP));
        return rules;
    }

    /** Those of {@link Annotations#BRANCHES}; IllegalArgumentException says what is wrong with them. */
    public static List<Branch> branchesOf(Ingress ingress) {
        return Optional.ofNullable(ingress.getMetadata().getAnnotations())
                .map(annotations -> annotations.get(Annotations.BRANCHES))
                .map(Branch::read)
                .orElse(List.of());
    }

    /** Each once. */
    public List<String> hosts() {
        return paths.stream().map(IngressPath::host).distinct().toList();
    }

    private static final class Reader {
        private final Ingress ingress;
        private final ZoneSettings zone;
        private final List<IngressPath> paths = new ArrayList<>();
        private final Set<String> leftOut = new LinkedHashSet<>();

        Reader(Ingress ingress, ZoneSettings zone) {
            this.ingress = ingress;
            this.zone = zone;
        }

        void read(List<Branch> branches) {
            for (Branch branch : branches) {
                for (String host : IngressNames.wanted(ingress, zone)) {
                    if (accepts(host) && hasRoom()) {
                        paths.add(new IngressPath(host, branch.path(), branch.exact(), "", new IntOrString(0), branch));
                    }
                }
            }
        }

        private boolean hasRoom() {
            if (paths.size() == MAX_PATHS) {
                leftOut.add("only the first " + MAX_PATHS + " paths are served; put the others into a second Ingress");
            }
            return paths.size() < MAX_PATHS;
        }

        void read(IngressSpec spec) {
            for (IngressRule rule : spec.getRules()) {
                String host = IngressNames.of(rule, ingress, zone);
                if (accepts(host) && rule.getHttp() != null) {
                    rule.getHttp().getPaths().forEach(path -> read(host, path));
                }
            }
            if (spec.getDefaultBackend() != null) {
                IngressNames.wanted(ingress, zone).stream()
                        .filter(this::accepts)
                        .forEach(host -> add(host, "", false, spec.getDefaultBackend()));
            }
            spec.getTls().stream()
                    .map(IngressTLS::getSecretName)
                    .filter(secret -> secret != null && !secret.isEmpty())
                    .forEach(
                            secret -> leftOut.add(
                                    "Secret '" + secret
                                            + "' of spec.tls is not used, because routers may read no project's Secrets; the hosts have certificates of the zone's public CA"));
        }

        private boolean accepts(String host) {
            boolean accepted = Hostnames.isDnsName(host) && Hostnames.isInZone(host, zone);
            if (!accepted) {
                leftOut.add("host '" + host + "' is not served: accepted is a name without * that ends with ."
                        + Hostnames.suffix(zone) + ", or no host for a generated name");
            }
            return accepted;
        }

        private void read(String host, HTTPIngressPath written) {
            String path = written.getPath() == null || written.getPath().isEmpty() ? "/" : written.getPath();
            boolean exact = "Exact".equals(written.getPathType());
            if (!exact && !"Prefix".equals(written.getPathType())) {
                // as the load balancers of the large clouds write a prefix
                path = path.endsWith("/*") ? path.substring(0, path.length() - 1) : path;
                if (EXPRESSION.matcher(path).find()) {
                    leftOut.add("path '" + path + "' of " + host
                            + " is not served: accepted is a prefix or an exact path, and no regular expression");
                    return;
                }
            }
            add(host, path, exact, written.getBackend());
        }

        private void add(String host, String path, boolean exact, IngressBackend backend) {
            if (!hasRoom()) {
                return;
            }
            if (backend.getService() == null || backend.getService().getPort() == null) {
                paths.add(new IngressPath(host, path, exact, "", new IntOrString(0)));
                leftOut.add(
                        paths.getLast().describe() + " leads nowhere: accepted as a backend is the port of a Service");
            } else {
                ServiceBackendPort port = backend.getService().getPort();
                boolean named = port.getName() != null && !port.getName().isEmpty();
                paths.add(new IngressPath(
                        host,
                        path,
                        exact,
                        backend.getService().getName(),
                        named ? new IntOrString(port.getName()) : new IntOrString(port.getNumber())));
            }
        }
    }
}
