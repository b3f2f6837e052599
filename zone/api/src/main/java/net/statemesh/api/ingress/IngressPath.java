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
 * One path of one host, and the Service that it leads to.
 *
 * @param path empty for the default backend, which comes after every path
 * @param service of the Ingress's namespace; empty where the backend is something else, so that the path leads nowhere
 * @param port of the Service, by its number or its name
 * @param branch where it comes from one, which names the Services instead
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

    /** As an Ingress's own fields have it. */
    public IngressPath(String host, String path, boolean exact, String service, IntOrString port) {
        this(host, path, exact, service, port, null);
    }

    /** This path as if it led to one of its branch's backends alone. */
    public IngressPath to(Branch.Backend backend) {
        return new IngressPath(host, path, exact, backend.service(), new IntOrString(backend.port()));
    }

    /** One for each Service that it leads to. */
    public List<IngressPath> toEachService() {
        return branch == null
                ? List.of(this)
                : branch.backends().stream().map(this::to).toList();
    }

    public Precedence precedence() {
        return Precedence.of(rules, refused == null ? null : refused.extent());
    }

    /** What its requests must have beside the path. */
    public RequestMatch match() {
        return branch == null ? RequestMatch.ANY : branch.match();
    }
    /** The port that is meant, if the Service has it for TCP. */
    public Optional<ServicePort> portOf(Service found) {
        return found.getSpec().getPorts().stream()
                .filter(each -> each.getProtocol() == null || each.getProtocol().equals("TCP"))
                .filter(each -> port.getValue().equals(port.getIntVal() == null ? each.getName() : each.getPort()))
                .findFirst();
    }

    /** By which labels a Service chooses its pods; empty when it leads to addresses that somebody wrote down, which routers never follow. */
    public static Optional<Map<String, String>> selectorOf(Service service) {
        return Optional.ofNullable(service.getSpec().getSelector())
                .filter(selector -> !selector.isEmpty()
                        && !"ExternalName".equals(service.getSpec().getType()));
    }

    /** Whether another path of its host would get the same requests. */
    public boolean isAt(String otherPath, boolean otherExact) {
        return exact == otherExact
                && path.isEmpty() == otherPath.isEmpty()
                && RoutePath.onTheWire(path, exact).equals(RoutePath.onTheWire(otherPath, exact));
    }

    /** For people. */
    public String describe() {
        return path.isEmpty() ? "the default backend of " + host : host + path;
    }
}
