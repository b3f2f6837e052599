// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.crud;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.function.Function;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.kube.embedded.resource.ResourceType;
import net.statemesh.kube.embedded.rules.KindRules;
import net.statemesh.kube.embedded.rules.MetadataRules;
import net.statemesh.kube.embedded.schema.Defaults;
import net.statemesh.kube.embedded.status.Cause;

/** Defaults and validation of one object: the schema's, the kind's, and those of all metadata. */
public final class Validation {
    private final Function<ResourceType, KindRules> rules;

    public Validation(Function<ResourceType, KindRules> rules) {
        this.rules = rules;
    }

    void prepareCreate(ResourceType type, ObjectNode tree) {
        KindRules kind = rules.apply(type);
        kind.prepareCreate(tree);
        if (kind.countsGenerations()) {
            Meta.of(tree).put("generation", 1);
        }
        fillIn(type, tree);
    }

    void prepareUpdate(ResourceType type, ObjectNode next, ObjectNode before) {
        KindRules kind = rules.apply(type);
        kind.prepareUpdate(next, before);
        fillIn(type, next);
        if (kind.countsGenerations() && kind.isNewGeneration(next, before)) {
            Meta.of(next).put("generation", before.at("/metadata/generation").asLong(0) + 1);
        }
    }

    boolean statusChangesLabels(ResourceType type) {
        return rules.apply(type).statusChangesLabels();
    }

    void fillIn(ResourceType type, ObjectNode tree) {
        rules.apply(type).normalize(tree, type.schema());
        Defaults.apply(tree, type.schema());
        rules.apply(type).fillIn(tree);
    }

    List<String> warnings(ResourceType type, ObjectNode tree) {
        return rules.apply(type).warnings(tree);
    }

    void validate(ResourceType type, ObjectNode tree, List<Cause> causes) {
        MetadataRules.validate(type, tree, causes);
        rules.apply(type).validate(tree, causes);
    }

    void validateUpdate(ResourceType type, ObjectNode next, ObjectNode before, List<Cause> causes) {
        MetadataRules.validateUpdate(next, before, causes);
        rules.apply(type).validateUpdate(next, asStoredToday(type, before, next), causes);
    }

    /** A default that came later is no change by the one who writes now. */
    private ObjectNode asStoredToday(ResourceType type, ObjectNode before, ObjectNode next) {
        if (type.isCustom() || next.path("spec").equals(before.path("spec"))) {
            return before;
        }
        ObjectNode today = before.deepCopy();
        fillIn(type, today);
        return today;
    }
}
