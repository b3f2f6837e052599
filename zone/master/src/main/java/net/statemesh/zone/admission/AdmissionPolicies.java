// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.admission;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.APIResourceList;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicy;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.api.ZoneSettings;

/** The admission policies of a zone with their bindings, in the order in which they must be applied. */
public final class AdmissionPolicies {
    private AdmissionPolicies() {}

    /** Returns whether the API server has ValidatingAdmissionPolicies, which are stable since Kubernetes 1.30. */
    public static boolean areSupported(KubernetesClient client) {
        APIResourceList offered = client.getApiResources(HasMetadata.getApiVersion(ValidatingAdmissionPolicy.class));
        return offered != null
                && offered.getResources().stream()
                        .anyMatch(resource ->
                                resource.getKind().equals(HasMetadata.getKind(ValidatingAdmissionPolicy.class)));
    }

    /**
     * These match only requests of the master, writes to the zone's own kinds, and deletions of claims in projects, so
     * they do not affect the cluster's other users.
     */
    public static List<HasMetadata> forExistingCluster() {
        return withCommon(MasterPolicies.pods(true), AuthorPolicies.checking()).toList();
    }

    /** Returns the policies for a cluster that only the zone uses, and whose nodes all have grants. */
    public static List<HasMetadata> forDedicatedCluster(ZoneSettings zone) {
        return Stream.concat(
                        mutating(zone),
                        withCommon(
                                MasterPolicies.pods(false),
                                NodePolicies.creation(),
                                NodePolicies.metadata(),
                                NodePolicies.status(),
                                NodePolicies.podStatus(),
                                NodePolicies.events(),
                                WorkloadPolicies.templates(),
                                WorkloadPolicies.services(),
                                ApiObjectPolicy.policy(),
                                RetiredNamesPolicy.policy(),
                                ProjectTrustPolicy.policy(),
                                WorkloadPolicies.images(zone.registry())))
                .toList();
    }

    /** Returns the policies that protect data, without bindings. The embedded API server confines callers by itself. */
    public static List<JsonNode> forEmbeddedServer() {
        KubernetesSerialization json = new KubernetesSerialization();
        return protectingData()
                .map(policy -> json.convertValue(policy.build().getFirst(), JsonNode.class))
                .toList();
    }

    private static Stream<PolicyBuilder> protectingData() {
        return Stream.concat(
                InUsePolicies.all(),
                Stream.of(
                        ManagedBucketPolicies.settings(),
                        ManagedBucketPolicies.serviceKeys(),
                        SnapshotNamesPolicy.policy(),
                        GuardPolicy.policy(),
                        ApplicationStoragePolicies.replacements(),
                        ApplicationStoragePolicies.failover()));
    }

    /** These come first, so that an upgrade does not require a value before a policy sets it. */
    private static Stream<HasMetadata> mutating(ZoneSettings zone) {
        return Stream.of(
                        ExternalImagePolicy.alwaysPulling(zone.registry()),
                        AuthorPolicies.recordingAuthors(),
                        AuthorPolicies.recordingSourceAuthors(),
                        AuthorPolicies.recordingCreators())
                .flatMap(policy -> policy.build().stream());
    }

    /** Appends the policies of every cluster. The last one must stay last, because {@link Enforcement} probes it. */
    private static Stream<HasMetadata> withCommon(PolicyBuilder... specific) {
        return Stream.concat(
                        Stream.concat(Stream.of(specific), protectingData()),
                        Stream.of(
                                MasterPolicies.namespaces(),
                                MasterPolicies.objects(),
                                MasterPolicies.credentials(),
                                StrictEntrypoints.policy()))
                .flatMap(policy -> policy.build().stream());
    }
}
