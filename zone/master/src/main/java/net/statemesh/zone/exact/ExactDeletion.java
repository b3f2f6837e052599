// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.exact;

import io.fabric8.kubernetes.api.model.DeleteOptions;
import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.policy.v1.EvictionBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import net.statemesh.api.ObjectMetadata;

/**
 * Deletes objects with preconditions. A late request, for example from a former leader, must not delete another object
 * with the same name. All methods except {@link #delete} and {@link #deleteWithin} also
 * require an unchanged resource version.
 */
public final class ExactDeletion {
    private static final long AT_ONCE = 0;

    private ExactDeletion() {}

    /** Deletes the object with this UID in any version. Does nothing if it is gone. */
    public static void delete(KubernetesClient client, HasMetadata seen) {
        send(client, seen, preconditions(seen).build());
    }

    /** Deletes the pod with its own grace period. Fails with status 409 if it has changed. */
    public static void end(KubernetesClient client, Pod seen) {
        send(client, seen, unchanged(seen).build());
    }

    /** Deletes the pod with this UID in any version, and overrides its grace period. */
    public static void deleteWithin(KubernetesClient client, Pod seen, long graceSeconds) {
        send(
                client,
                seen,
                preconditions(seen).withGracePeriodSeconds(graceSeconds).build());
    }

    /** Force-deletes the unchanged pod, for a node that cannot confirm its termination. */
    public static void endAtOnce(KubernetesClient client, Pod seen) {
        send(client, seen, unchanged(seen).withGracePeriodSeconds(AT_ONCE).build());
    }

    /** Deletes the unchanged object and, in the background, its dependents, which some kinds would otherwise orphan. */
    public static void deleteWithDependents(KubernetesClient client, HasMetadata seen) {
        send(client, seen, unchanged(seen).withPropagationPolicy("Background").build());
    }

    /** Like {@link #end}, but fails with status 429 if the pod's disruption budget forbids it. */
    public static void evict(KubernetesClient client, Pod seen) {
        client.raw(
                path(seen) + "/eviction",
                "POST",
                new EvictionBuilder()
                        .withMetadata(ObjectMetadata.named(
                                seen.getMetadata().getNamespace(),
                                seen.getMetadata().getName()))
                        .withDeleteOptions(unchanged(seen).build())
                        .build());
    }

    private static DeleteOptionsBuilder unchanged(HasMetadata seen) {
        return preconditions(seen)
                .editPreconditions()
                .withResourceVersion(seen.getMetadata().getResourceVersion())
                .endPreconditions();
    }

    private static DeleteOptionsBuilder preconditions(HasMetadata seen) {
        return new DeleteOptionsBuilder()
                .withNewPreconditions()
                .withUid(seen.getMetadata().getUid())
                .endPreconditions();
    }

    private static void send(KubernetesClient client, HasMetadata seen, DeleteOptions options) {
        client.raw(path(seen), "DELETE", options);
    }

    static String path(HasMetadata seen) {
        String version = seen.getApiVersion();
        String namespace = seen.getMetadata().getNamespace();
        return (version.contains("/") ? "/apis/" : "/api/") + version
                + (namespace == null ? "" : "/namespaces/" + namespace)
                + "/" + seen.getPlural()
                + "/" + seen.getMetadata().getName();
    }
}
