// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The ports and entrypoints that a replica was created with, stored as JSON in the pod annotation
 * {@link net.statemesh.api.Annotations#PORTS}. Routers use it to reach old and new replicas on their own ports during a
 * rollout. It omits rules, UDP and RawTCP.
 *
 * @param declared the containers' TCP ports
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record ReplicaPorts(List<Integer> declared, List<Entrypoint> entrypoints) {
    public ReplicaPorts {
        declared = Absent.list(declared);
        entrypoints = Absent.list(entrypoints);
    }

    public static ReplicaPorts of(ApplicationSpec spec) {
        List<Integer> declared = spec.containers().stream()
                .flatMap(container -> container.ports().stream())
                .filter(port -> port.protocol() == PortSpec.Protocol.TCP)
                .map(PortSpec::port)
                .toList();
        return new ReplicaPorts(
                declared,
                spec.entrypoints().stream()
                        .filter(entrypoint -> !entrypoint.speaks().hasOwnPort())
                        .map(entrypoint -> entrypoint.withRules(null))
                        .toList());
    }

    /**
     * Returns the replica's port for a current entrypoint. It prefers the entrypoint's port if that is declared or UDP,
     * then the port that served this path when the replica was created, then the replica's only entrypoint port for the
     * protocol. It is empty if none applies.
     */
    public Optional<Integer> portFor(Entrypoint now) {
        if (declared.contains(now.port()) || now.speaks() == Entrypoint.Protocol.UDP) {
            return Optional.of(now.port());
        }
        return entrypoints.stream()
                .filter(own -> own.speaks() == now.speaks())
                .filter(own -> Objects.equals(own.host(), now.host()) && own.covers(now.path()))
                .max(Comparator.comparingInt(own -> own.path().length()))
                .map(Entrypoint::port)
                .or(() -> onlyPort(now.speaks()));
    }

    private Optional<Integer> onlyPort(Entrypoint.Protocol protocol) {
        List<Integer> ports = entrypoints.stream()
                .filter(own -> own.speaks() == protocol)
                .map(Entrypoint::port)
                .distinct()
                .toList();
        return ports.size() == 1 ? Optional.of(ports.getFirst()) : Optional.empty();
    }
}
