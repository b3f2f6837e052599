// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded;

import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.machine.Ipv4Range;

/**
 * Configures API access from pods. It enables service account tokens in pods, the ConfigMap {@code kube-root-ca.crt} in
 * each namespace, and the Service {@code default/kubernetes}.
 *
 * @param host the IPv4 address at which pods reach the server, on its first listen port
 * @param authority the PEM file of the CA with which pods verify the server
 * @param pods all pod address ranges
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
