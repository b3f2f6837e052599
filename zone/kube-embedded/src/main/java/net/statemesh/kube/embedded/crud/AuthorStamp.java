// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.crud;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.function.Supplier;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.request.ResourceCall;
import org.jspecify.annotations.Nullable;

/**
 * An admission step that records in an annotation which user created an object or last changed its spec. A value that a
 * client sends is discarded.
 *
 * @param resource plural and group, such as {@code widgets.example.net}
 * @param ignoredFields fields of the spec whose change does not make a user the author
 * @param ignoredUsers controllers whose updates keep the author
 */
public record AuthorStamp(String resource, String annotation, List<String> ignoredFields, List<String> ignoredUsers)
        implements Admission.WriteStep {
    public AuthorStamp {
        ignoredFields = List.copyOf(ignoredFields);
        ignoredUsers = List.copyOf(ignoredUsers);
    }

    @Override
    public ObjectNode admit(
            ResourceCall call, @Nullable ObjectNode before, ObjectNode tree, Supplier<ObjectNode> rest) {
        if (call.type().id().equals(resource)) {
            String author = before == null
                            || (!ignoredUsers.contains(call.user().name())
                                    && !authored(before).equals(authored(tree)))
                    ? call.user().name()
                    : before.at("/metadata/annotations").path(annotation).textValue();
            if (author != null) {
                Json.child(Json.child(tree, "metadata"), "annotations").put(annotation, author);
            } else if (tree.at("/metadata/annotations") instanceof ObjectNode annotations) {
                annotations.remove(annotation);
            }
        }
        return rest.get();
    }

    private JsonNode authored(ObjectNode object) {
        return object.path("spec") instanceof ObjectNode spec
                ? spec.deepCopy().remove(ignoredFields)
                : object.path("spec");
    }
}
