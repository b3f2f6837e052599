// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.install;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.node.v1.RuntimeClassBuilder;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.node.Isolation;
import net.statemesh.api.node.RuntimeFeature;
import net.statemesh.zone.admission.AdmissionPolicies;
import net.statemesh.zone.admission.StrictEntrypoints;

/** The kinds of API server, which differ in their admission policies and in the permissions that are safe to grant. */
enum InstallTarget {
    EXISTING_CLUSTER,
    EXISTING_CLUSTER_WITH_POLICIES,
    EMBEDDED,
    DEDICATED_CLUSTER;

    List<HasMetadata> policies(ZoneSettings zone) {
        return switch (this) {
            case EXISTING_CLUSTER, EMBEDDED -> List.of();
            case EXISTING_CLUSTER_WITH_POLICIES -> AdmissionPolicies.forExistingCluster();
            case DEDICATED_CLUSTER ->
                Stream.concat(Stream.of(sandbox()), AdmissionPolicies.forDedicatedCluster(zone).stream())
                        .toList();
        };
    }

    private static HasMetadata sandbox() {
        return new RuntimeClassBuilder()
                .withMetadata(ObjectMetadata.named(Isolation.RUNTIME_CLASS))
                .withHandler(RuntimeFeature.SANDBOX_HANDLER)
                .build();
    }

    /** Returns one of the zone's objects as it is installed here. */
    HasMetadata adapt(HasMetadata object) {
        return switch (this) {
            case EXISTING_CLUSTER -> object;
            case EXISTING_CLUSTER_WITH_POLICIES ->
                VolumeManifests.withPodInfo(StrictEntrypoints.preservingUnknownFields(object));
            case EMBEDDED -> ZoneManifests.onOwnEngine(object);
            case DEDICATED_CLUSTER ->
                ZoneManifests.onDedicatedCluster(StrictEntrypoints.preservingUnknownFields(object));
        };
    }
}
