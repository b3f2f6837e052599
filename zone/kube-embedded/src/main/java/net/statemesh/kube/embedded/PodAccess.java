// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded;

import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.machine.Ipv4Range;

/**
 * How pods and the API server reach each other. With it, pods get the tokens of their accounts, namespaces the ConfigMap
 * {@code kube-root-ca.crt}, and the server the Service {@code default/kubernetes}.
 *
 * @param host IPv4 address at which pods reach the server, on the port of the first address that it listens on
 * @param authority PEM file with which pods verify the server's certificate
 * @param pods all addresses that pods can have
 */
public record PodAccess(String host, Path authority, List<Ipv4Range> pods) {

    public PodAccess {
        pods = List.copyOf(pods);
    }

    boolean isPod(InetAddress address) {
        return Ipv4Range.parse(address.getHostAddress())
                .filter(one -> pods.stream().anyMatch(range -> range.contains(one)))
                .isPresent();
    }
}
