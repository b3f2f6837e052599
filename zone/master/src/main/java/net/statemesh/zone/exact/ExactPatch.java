// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.exact;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.autoscaling.v1.ScaleBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.EditReplacePatchable;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Patches objects of built-in kinds with their UID and resource version as preconditions. A patch of a replaced or
 * changed object fails with status 409 or 422.
 */
public final class ExactPatch {
    private static final PatchContext STRATEGIC = PatchContext.of(PatchType.STRATEGIC_MERGE);

    private ExactPatch() {}

    public static <T extends HasMetadata> T annotate(KubernetesClient client, T seen, Map<String, String> annotations) {
        Map<String, Object> metadata = identity(seen);
        metadata.put("annotations", annotations);
        return patch(client, client.resource(seen), Map.of("metadata", metadata));
    }

    /** Patches status fields. Conditions are merged by type. */
    public static <T extends HasMetadata> T status(KubernetesClient client, T seen, Map<String, ?> changes) {
        return patch(
                client,
                client.resource(seen).subresource("status"),
                Map.of("metadata", identity(seen), "status", changes));
    }

    /** Patches only the fields that differ, which preserves fields unknown to this client. */
    public static HasMetadata difference(KubernetesClient client, HasMetadata seen, HasMetadata wanted) {
        return merge(client, client.resource(seen), seen, wanted);
    }

    /** Like {@link #difference}, for the status. */
    public static HasMetadata differenceOfStatus(KubernetesClient client, HasMetadata seen, HasMetadata wanted) {
        return merge(client, client.resource(seen).subresource("status"), seen, wanted);
    }

    /** Sets the number of replicas through the subresource {@code scale}. */
    public static void scale(KubernetesClient client, HasMetadata seen, int replicas) {
        ObjectMeta metadata = seen.getMetadata();
        client.raw(
                ExactDeletion.path(seen) + "/scale",
                "PUT",
                new ScaleBuilder()
                        .withNewMetadata()
                        .withNamespace(metadata.getNamespace())
                        .withName(metadata.getName())
                        .withUid(metadata.getUid())
                        .withResourceVersion(metadata.getResourceVersion())
                        .endMetadata()
                        .withNewSpec(replicas)
                        .build());
    }

    private static HasMetadata merge(
            KubernetesClient client, EditReplacePatchable<HasMetadata> target, HasMetadata seen, HasMetadata wanted) {
        KubernetesSerialization json = client.getKubernetesSerialization();
        ObjectNode patch =
                mergePatch(json.convertValue(seen, ObjectNode.class), json.convertValue(wanted, ObjectNode.class));
        patch.withObjectProperty("metadata").setAll(json.convertValue(identity(seen), ObjectNode.class));
        return target.patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString());
    }

    /** Computes a JSON merge patch (RFC 7386). */
    private static ObjectNode mergePatch(ObjectNode before, ObjectNode after) {
        ObjectNode patch = before.objectNode();
        before.propertyStream()
                .map(Map.Entry::getKey)
                .filter(field -> !after.has(field))
                .forEach(patch::putNull);
        after.forEachEntry((field, value) -> {
            if (!value.equals(before.get(field))) {
                patch.set(
                        field,
                        before.get(field) instanceof ObjectNode was && value instanceof ObjectNode is
                                ? mergePatch(was, is)
                                : value);
            }
        });
        return patch;
    }

    private static Map<String, Object> identity(HasMetadata seen) {
        Map<String, Object> metadata = new LinkedHashMap<>();
        metadata.put("uid", seen.getMetadata().getUid());
        metadata.put("resourceVersion", seen.getMetadata().getResourceVersion());
        return metadata;
    }

    private static <T> T patch(KubernetesClient client, EditReplacePatchable<T> target, Map<String, ?> changes) {
        return target.patch(STRATEGIC, client.getKubernetesSerialization().asJson(changes));
    }
}
