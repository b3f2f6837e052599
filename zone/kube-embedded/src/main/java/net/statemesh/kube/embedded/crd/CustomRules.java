// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.crd;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.resource.ResourceType;
import net.statemesh.kube.embedded.rules.KindRules;
import net.statemesh.kube.embedded.schema.Defaults;
import net.statemesh.kube.embedded.schema.Schema;
import net.statemesh.kube.embedded.schema.SchemaValidation;
import net.statemesh.kube.embedded.status.Cause;

/** Validates custom resources against the schema and CEL rules of their CRD. */
public final class CustomRules implements KindRules {
    private final ResourceType type;

    public CustomRules(ResourceType type) {
        this.type = type;
    }

    @Override
    public void validate(ObjectNode object, List<Cause> causes) {
        SchemaValidation.validate(object, type.schema(), "", causes);
        // The name is the only metadata that a CRD may constrain.
        JsonNode custom = type.custom();
        JsonNode name = custom == null
                ? Json.object()
                : custom.at("/schema/openAPIV3Schema/properties/metadata/properties/name");
        if (name.isObject()) {
            SchemaValidation.validate(
                    object.path("metadata").path("name"), Schema.parse(name), "metadata.name", causes);
        }
    }

    @Override
    public void validateCreate(ObjectNode object, List<Cause> causes) {
        CelValidation.of(type).validate(object, () -> null, causes);
    }

    @Override
    public void validateUpdate(ObjectNode next, ObjectNode before, List<Cause> causes) {
        CelValidation.of(type).validate(next, () -> withDefaults(before), causes);
    }

    /** Applies the current defaults, so that one added to the CRD later does not count as a change. */
    private JsonNode withDefaults(ObjectNode stored) {
        ObjectNode read = stored.deepCopy();
        Defaults.apply(read, type.schema());
        return read;
    }
}
