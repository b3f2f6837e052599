// SPDX-License-Identifier: Apache-2.0
package net.statemesh.dns;

import java.util.List;

/**
 * The DNS data of one Service. Nothing is validated here; lookups need lowercase names and IPv4 addresses.
 *
 * @param addresses its cluster IPs; empty for a headless Service, whose name resolves to the replicas
 * @param externalName the CNAME target, or empty
 * @param ports the named ports
 * @param endpoints the replicas that accept requests
 */
public record ServiceNames(
        String namespace,
        String name,
        List<String> addresses,
        String externalName,
        List<Port> ports,
        List<Endpoint> endpoints) {
    public ServiceNames {
        addresses = List.copyOf(addresses);
        ports = List.copyOf(ports);
        endpoints = List.copyOf(endpoints);
    }

    /**
     * Returns the namespace under which the Services of a project in another zone are known. No local namespace has a
     * dot.
     */
    public static String remoteNamespace(String zone, String project) {
        return project + '.' + zone;
    }

    boolean isRemote() {
        return namespace.contains(".");
    }

    /** A named port. {@code protocol} is lowercase. */
    public record Port(String name, String protocol, int number) {}

    /**
     * One replica.
     *
     * @param address an IPv4 address
     * @param hostname if empty, the replica's name is derived from its address
     */
    public record Endpoint(String address, String hostname, List<Port> ports) {
        public Endpoint {
            ports = List.copyOf(ports);
        }

        /** Returns the first label of the replica's DNS name. */
        String label() {
            return hostname.isEmpty() ? address.replace('.', '-') : hostname;
        }
    }
}
