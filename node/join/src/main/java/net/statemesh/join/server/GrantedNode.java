// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.server;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.TaintBuilder;
import java.util.List;
import net.statemesh.api.Labels;
import net.statemesh.api.node.NodeGrant;
import net.statemesh.api.node.TrustTier;
import net.statemesh.join.grant.NodeTerms;
import net.statemesh.join.protocol.Allocatable;
import net.statemesh.join.protocol.NodeAssignment;
import org.jspecify.annotations.Nullable;

/**
 * The Node of a grant. Its annotations repeat the grant, so that admission policies can compare a kubelet's updates
 * with it. Pure.
 */
final class GrantedNode {
    private static final String PREFIX = NodeGrant.ANNOTATION_PREFIX;

    private GrantedNode() {}

    static Node of(NodeAssignment grant, NodeTerms terms, String zone) {
        return new NodeBuilder()
                .withNewMetadata()
                .withName(grant.name())
                .addToLabels(Labels.ZONE, zone)
                .addToLabels(Labels.OPERATOR, grant.name())
                .addToLabels(terms.labels())
                .addToLabels(Labels.HOSTNAME, grant.name())
                .addToLabels(Labels.NODE_KEY, terms.nodeKey())
                .addToLabels("kubernetes.io/os", "linux")
                .addToLabels("kubernetes.io/arch", "amd64")
                .addToAnnotations("volumes.kubernetes.io/controller-managed-attach-detach", "true")
                .addToAnnotations(PREFIX + "id", grant.id())
                .addToAnnotations(PREFIX + "address", grant.address())
                .addToAnnotations(PREFIX + "pod-range", grant.podRange())
                .addToAnnotations(PREFIX + "cpu", grant.allocatable().cpuMillis() + "m")
                .addToAnnotations(
                        PREFIX + "memory", Long.toString(grant.allocatable().memoryBytes()))
                .addToAnnotations(PREFIX + "pods", Integer.toString(Allocatable.MAX_PODS))
                .endMetadata()
                .withNewSpec()
                .withPodCIDR(grant.podRange())
                .withPodCIDRs(grant.podRange())
                .withTaints(
                        terms.vouched()
                                ? List.of()
                                : List.of(new TaintBuilder()
                                        .withKey(TrustTier.TAINT)
                                        .withEffect("NoSchedule")
                                        .build()))
                .endSpec()
                .build();
    }

    static boolean belongsTo(@Nullable Node node, NodeAssignment grant) {
        return node != null
                && grant.id().equals(node.getMetadata().getAnnotations().get(PREFIX + "id"));
    }
}
