// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.view;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import net.statemesh.kube.embedded.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/** Converts objects in place between their stored form and a view, which is another API version of a built-in kind. */
public sealed interface Conversion permits AutoscalerConversion, EventConversion {
    /** Returns null if the resource is not a view. */
    static @Nullable Conversion of(ResourceType type) {
        if (type.viewOf() == null) {
            return null;
        }
        return type.id().equals("events") ? new EventConversion() : new AutoscalerConversion();
    }

    void show(ObjectNode object);

    /**
     * Converts to the stored form. Fields that the view lacks come from {@code stored}, which is a missing node for a
     * creation or server-side apply.
     */
    void store(ObjectNode shown, JsonNode stored);

    /** Maps a selector's field to its path in the stored form. */
    default String storedField(String field) {
        return field;
    }
}
