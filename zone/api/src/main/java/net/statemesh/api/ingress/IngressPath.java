// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.ingress;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import java.util.Map;
import java.util.Optional;

/**
 * One path of one host, and the Service that it leads to.
 *
 * @param path empty for the default backend, which comes after every path
 * @param service of the Ingress's namespace; empty where the backend is something else, so that the path leads nowhere
 * @param port of the Service, by its number or its name
 */
public record IngressPath(String host, String path, boolean exact, String service, IntOrString port) {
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
        return exact == otherExact && place(path).equals(place(otherPath));
    }

    private String place(String written) {
        return exact || written.isEmpty() || written.endsWith("/") ? written : written + "/";
    }

    /** For people. */
    public String describe() {
        return path.isEmpty() ? "the default backend of " + host : host + path;
    }
}
