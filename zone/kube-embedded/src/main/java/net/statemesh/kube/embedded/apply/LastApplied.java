// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import net.statemesh.kube.embedded.object.Json;

/**
 * Lets kubectl switch between client-side apply, which records its configuration in an annotation, and server-side
 * apply.
 */
final class LastApplied {
    private static final String ANNOTATION = "kubectl.kubernetes.io/last-applied-configuration";
    private static final String KUBECTL = "kubectl";

    private LastApplied() {}

    /**
     * Returns the fields that are unchanged since the last client-side apply. kubectl takes them over without a
     * conflict.
     */
    static FieldSet stillOwned(ObjectNode live, Ownership.Writer writer) {
        if (!concerns(live, writer)) {
            return new FieldSet();
        }
        JsonNode applied;
        try {
            applied = Json.parse(
                    Json.text(live, "metadata", "annotations", ANNOTATION).getBytes(StandardCharsets.UTF_8));
        } catch (IOException _) {
            return new FieldSet();
        }
        if (!applied.isObject()) {
            return new FieldSet();
        }
        FieldSet owned = Typed.fields(applied, writer.type().schema());
        owned.removeAll(Typed.compare(applied, live, writer.type().schema()).modified());
        return owned;
    }

    /** Updates an existing annotation for the next client-side apply. */
    static void record(ObjectNode result, ObjectNode config, Ownership.Writer writer) {
        if (concerns(result, writer)
                && !Json.at(config, "metadata", "annotations").has(ANNOTATION)) {
            result.withObject("/metadata/annotations").put(ANNOTATION, config + "\n");
        }
    }

    private static boolean concerns(ObjectNode object, Ownership.Writer writer) {
        return writer.name().equals(KUBECTL)
                && writer.subresource().isEmpty()
                && !Json.text(object, "metadata", "annotations", ANNOTATION).isEmpty();
    }
}
