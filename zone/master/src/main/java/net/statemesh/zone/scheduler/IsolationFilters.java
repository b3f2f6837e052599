// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import net.statemesh.api.Labels;
import net.statemesh.api.node.Isolation;
import net.statemesh.api.node.RuntimeFeature;
import net.statemesh.api.project.Profile;
import org.jspecify.annotations.Nullable;

/** The filters that decide whether a project may use a node. */
final class IsolationFilters {
    private IsolationFilters() {}

    /** No toleration passes this filter. */
    static @Nullable String trust(Demands pod, NodeFacts node) {
        return node.tier().isAtLeast(pod.trust())
                ? null
                : "below the trust tier " + pod.trust().word();
    }

    /** A node that is reserved for a project takes only that project's pods. */
    static @Nullable String project(Demands pod, NodeFacts node) {
        String owner = node.labels().get(Labels.NODE_PROJECT);
        return owner == null || owner.equals(pod.project()) ? null : "reserved for another project";
    }

    /**
     * A node that does not enforce network policies serves one project, unless the zone sets {@code allowUnisolated}.
     */
    static @Nullable String enforcement(Demands pod, NodeFacts node) {
        return node.soleProject().isEmpty() || node.soleProject().equals(pod.project())
                ? null
                : "unable to enforce network policies";
    }

    /** A node that requires user namespaces without having them must not attract a {@link Forecast}. */
    static @Nullable String runtime(Demands pod, NodeFacts node) {
        if (pod.traits().isolation() == Isolation.USER_NAMESPACE
                && node.operator().isolation() != Isolation.NONE
                && !node.userNamespaces()) {
            return RuntimeFeature.USER_NAMESPACES.absence();
        }
        for (RuntimeFeature feature : pod.runtime()) {
            if (!node.runtime().contains(feature)) {
                return feature.absence();
            }
        }
        return null;
    }

    static @Nullable String userNamespace(Demands pod, NodeFacts node) {
        return pod.traits().isolation() == Isolation.SANDBOX ? null : runtime(pod, node);
    }

    static @Nullable String sandbox(Demands pod, NodeFacts node) {
        return pod.traits().isolation() == Isolation.SANDBOX ? runtime(pod, node) : null;
    }

    /** An unlabelled node offers {@link Profile#CLOUD}. A project's own nodes match any profile. */
    static @Nullable String profile(Demands pod, NodeFacts node) {
        boolean own = pod.project().equals(node.labels().get(Labels.NODE_PROJECT));
        String offered = node.labels().getOrDefault(Labels.NODE_PROFILE, Profile.CLOUD.name());
        boolean fits = switch (pod.profile()) {
            case MYNODE -> own;
            case HYBRID -> own || offered.equals(Profile.CLOUD.name());
            case HPC, GPU, CLOUD, EDGE -> own || offered.equals(pod.profile().name());
        };
        return fits ? null : "not of profile " + pod.profile();
    }
}
