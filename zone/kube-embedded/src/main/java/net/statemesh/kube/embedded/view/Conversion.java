// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.view;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import net.statemesh.kube.embedded.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/** Between the form in which objects are stored and that of a view of them. Both directions change the tree that they are given. */
public sealed interface Conversion permits AutoscalerConversion, EventConversion {
    /** Null for a resource that is no view. */
    static @Nullable Conversion of(ResourceType type) {
        if (type.viewOf() == null) {
            return null;
        }
        return type.id().equals("events") ? new EventConversion() : new AutoscalerConversion();
    }

    void show(ObjectNode object);

    /** What the view cannot say is taken from {@code stored}, which is a missing node for a new object. */
    void store(ObjectNode shown, JsonNode stored);

    /** The path in stored objects of a field that a selector names. */
    default String storedField(String field) {
        return field;
    }
}
