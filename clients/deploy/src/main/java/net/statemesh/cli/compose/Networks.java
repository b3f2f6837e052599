// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * Determines which services may reach each other: those that share a network. All services of the file count, so that
 * the choice of profiles does not change the network policies.
 */
record Networks(ComposeProject project) {
    private static final String DEFAULT = "default";

    void check(String service) {
        for (String name : of(service)) {
            Value network = project.get("networks").fields().get(name);
            if (network != null) {
                Unsupported.check(network, "networks.*", project.findings());
                if (ServiceMounts.isExternal(network)) {
                    project.findings().note(network, "its services are open to all applications of the project", "");
                }
            } else if (!name.equals(DEFAULT)) {
                project.findings()
                        .unknown(
                                project.get("services", service, "networks", name),
                                "network",
                                name,
                                project.get("networks").fields().keySet());
            }
        }
    }

    /** Returns the other services that share a network with this one. */
    List<String> peers(String service) {
        return project.get("services").fields().keySet().stream()
                .filter(other -> !other.equals(service) && !Collections.disjoint(of(service), of(other)))
                .sorted()
                .toList();
    }

    /** Whether some service of the file must not reach this one. A service on an external network is never isolated. */
    boolean isIsolated(String service) {
        return peers(service).size() < project.get("services").fields().size() - 1
                && of(service).stream().noneMatch(name -> ServiceMounts.isExternal(project.get("networks", name)));
    }

    /** Whether all of the service's networks are internal, so that it has no outside access. */
    boolean isInternal(String service) {
        return of(service).stream()
                .allMatch(name -> project.get("networks", name, "internal").isTrue());
    }

    private Set<String> of(String service) {
        Set<String> named =
                project.get("services", service, "networks").fields().keySet();
        return named.isEmpty() ? Set.of(DEFAULT) : named;
    }
}
