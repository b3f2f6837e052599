// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.webhook;

import java.util.List;
import net.statemesh.kube.embedded.request.ResourceCall;

/**
 * The requests that bypass admission webhooks, so that a broken webhook blocks neither the zone nor its own removal.
 * Webhook configurations, requests from nodes, node status, node Leases and the master's EndpointSlices are always
 * exempt.
 *
 * @param users users whose requests are exempt
 * @param namespaces namespaces whose objects are exempt
 */
public record Exemptions(List<String> users, List<String> namespaces) {

    public static final Exemptions NONE = new Exemptions(List.of(), List.of());

    private static final String MASTERS_GROUP = "statemesh:masters";

    public Exemptions {
        users = List.copyOf(users);
        namespaces = List.copyOf(namespaces);
    }

    boolean cover(ResourceCall call) {
        return call.type().group().equals(Hook.GROUP)
                || !call.user().node().isEmpty()
                || (call.type().id().equals("nodes")
                        && call.path().subresource().equals("status"))
                || (call.namespace().equals("kube-node-lease")
                        && call.type().plural().equals("leases"))
                || (call.type().id().equals("endpointslices.discovery.k8s.io")
                        && call.user().inGroup(MASTERS_GROUP))
                || users.contains(call.user().name())
                || namespaces.contains(call.namespace());
    }
}
