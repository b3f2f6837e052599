// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.invitation;

import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * All that a machine has to know to join a zone (docs/formats.md).
 *
 * @param expires when the cluster stops taking the token; a machine that has joined needs it no more
 * @param rpc nodes of the zone's chain
 * @param registry host:port of the zone's images; empty when there is none
 * @param labels that make a node one of the zone's
 * @param clusterDns addresses that answer the pods' questions for names
 * @param signedKubelets whether a kubelet asks the cluster to sign the certificate that it serves with
 */
public record Invitation(
        String zone,
        Agent agent,
        URI apiServer,
        ClusterAuthority authority,
        BootstrapToken token,
        Instant expires,
        List<URI> rpc,
        String registry,
        Map<String, String> labels,
        List<String> clusterDns,
        boolean signedKubelets)
        implements ZoneInvitation {
    /** What makes a machine a node of this kind of cluster. */
    public enum Agent {
        KUBELET,
        K3S;

        public String program() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public Invitation {
        rpc = List.copyOf(rpc);
        labels = Map.copyOf(labels);
        clusterDns = List.copyOf(clusterDns);
    }
}
