// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.ingress;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.route.Precedence;
import net.statemesh.api.route.Refused;
import net.statemesh.api.route.RequestMatch;
import net.statemesh.api.route.RoutePath;
import net.statemesh.api.route.RouteRules;
import org.jspecify.annotations.Nullable;

/**
 * One path of one host, and its backend Service.
 *
 * @param path empty for the default backend, which matches last
 * @param service a Service in the Ingress's namespace; empty for any other backend
 * @param port the Service port, by number or name
 * @param branch set if the path comes from a {@link Branch}, whose backends then replace {@code service}
 * @param rules the rules of the Ingress combined with those of the branch
 * @param refused set if the path is kept but returns an error
 */
public record IngressPath(
        String host,
        String path,
        boolean exact,
        String service,
        IntOrString port,
        @Nullable Branch branch,
        @Nullable RouteRules rules,
        @Nullable Refused refused) {

    /** A path without rules. */
    public IngressPath(
            String host, String path, boolean exact, String service, IntOrString port, @Nullable Branch branch) {
        this(host, path, exact, service, port, branch, null, null);
    }

    /** A path without a branch. */
    public IngressPath(String host, String path, boolean exact, String service, IntOrString port) {
        this(host, path, exact, service, port, null);
    }

    /** Returns this path with only one of its branch's backends. */
    public IngressPath to(Branch.Backend backend) {
        return new IngressPath(host, path, exact, backend.service(), new IntOrString(backend.port()));
    }

    /** Returns one path per backend Service. */
    public List<IngressPath> toEachService() {
        return branch == null
                ? List.of(this)
                : branch.backends().stream().map(this::to).toList();
    }

    public Precedence precedence() {
        return Precedence.of(rules, refused == null ? null : refused.extent());
    }

    /** Returns the request conditions other than the path. */
    public RequestMatch match() {
        return branch == null ? RequestMatch.ANY : branch.match();
    }
    /** Finds the referenced TCP port of the Service. */
    public Optional<ServicePort> portOf(Service found) {
        return found.getSpec().getPorts().stream()
                .filter(each -> each.getProtocol() == null || each.getProtocol().equals("TCP"))
                .filter(each -> port.getValue().equals(port.getIntVal() == null ? each.getName() : each.getPort()))
                .findFirst();
    }

    /**
     * Returns the Service's pod selector. The result is empty for an ExternalName Service or one with manually managed
     * endpoints, to which routers never forward.
     */
    public static Optional<Map<String, String>> selectorOf(Service service) {
        return Optional.ofNullable(service.getSpec().getSelector())
                .filter(selector -> !selector.isEmpty()
                        && !"ExternalName".equals(service.getSpec().getType()));
    }

    /** Whether the other path matches the same request paths. */
    public boolean isAt(String otherPath, boolean otherExact) {
        return exact == otherExact
                && path.isEmpty() == otherPath.isEmpty()
                && RoutePath.onTheWire(path, exact).equals(RoutePath.onTheWire(otherPath, exact));
    }

    public String describe() {
        return path.isEmpty() ? "the default backend of " + host : host + path;
    }
}
