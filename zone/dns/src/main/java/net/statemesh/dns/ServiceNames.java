// SPDX-License-Identifier: Apache-2.0
package net.statemesh.dns;

import java.util.List;

/**
 * What is known of one Service.
 *
 * @param addresses its own; empty when it has none and its name leads to the replicas (a headless Service)
 * @param externalName another name that this one stands for; empty when there is none
 * @param ports with a name
 * @param endpoints replicas that take requests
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

    /** Returns the namespace under which the Services of a project in another zone are known. No local namespace has a dot. */
    public static String remoteNamespace(String zone, String project) {
        return project + '.' + zone;
    }

    boolean isRemote() {
        return namespace.contains(".");
    }

    /** A port with a name; {@code protocol} in lower case. */
    public record Port(String name, String protocol, int number) {}

    /**
     * One replica.
     *
     * @param address IPv4
     * @param hostname empty when it has none; its name is made of the address then
     */
    public record Endpoint(String address, String hostname, List<Port> ports) {
        public Endpoint {
            ports = List.copyOf(ports);
        }

        /** First label of the replica's own name. */
        String label() {
            return hostname.isEmpty() ? address.replace('.', '-') : hostname;
        }
    }
}
