// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.EdgeSettings;
import net.statemesh.api.SystemNames;

/** A range of public ports, from which the zone allocates one to each entrypoint that cannot be routed by name. */
public enum PortPool {
    TCP,
    UDP;

    /** Returns empty for a protocol that shares the HTTPS port. */
    public static Optional<PortPool> of(Entrypoint.Protocol protocol) {
        return switch (protocol) {
            case HTTP, TCP, PASSTHROUGH -> Optional.empty();
            case RAWTCP -> Optional.of(TCP);
            case UDP -> Optional.of(UDP);
        };
    }

    public String scheme() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The flag with which the administrator sets the range. */
    public String flag() {
        return "--" + scheme() + "-ports";
    }

    public String configMap() {
        return this == TCP ? SystemNames.TCP_PORTS_CONFIG_MAP : SystemNames.UDP_PORTS_CONFIG_MAP;
    }

    /** Returns {@code FIRST-LAST}, or an empty string. */
    public String range(EdgeSettings edge) {
        return this == TCP ? edge.tcpPorts() : edge.udpPorts();
    }

    public List<Integer> ports(EdgeSettings edge) {
        return this == TCP ? edge.everyTcpPort() : edge.everyUdpPort();
    }

    /** Returns the container ports that need a public port, as keys of {@link #held}. */
    public List<String> wanted(ApplicationSpec spec) {
        return spec.entrypoints().stream()
                .filter(entrypoint -> of(entrypoint.speaks()).equals(Optional.of(this)))
                .map(entrypoint -> String.valueOf(entrypoint.port()))
                .toList();
    }

    public Map<String, Integer> held(ApplicationStatus status) {
        return this == TCP ? status.tcpPorts() : status.udpPorts();
    }

    public ApplicationStatus grant(ApplicationStatus status, Map<String, Integer> ports) {
        return this == TCP ? status.withTcpPorts(ports) : status.withUdpPorts(ports);
    }
}
