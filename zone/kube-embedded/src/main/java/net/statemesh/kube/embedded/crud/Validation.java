// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.crud;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.kube.embedded.request.ResourceCall;
import net.statemesh.kube.embedded.resource.ResourceType;
import net.statemesh.kube.embedded.rules.KindRules;
import net.statemesh.kube.embedded.rules.MetadataRules;
import net.statemesh.kube.embedded.rules.PodCheck;
import net.statemesh.kube.embedded.schema.Defaults;
import net.statemesh.kube.embedded.schema.Fields;
import net.statemesh.kube.embedded.status.Cause;

/** Applies the defaults and validation rules of an object's schema, kind and metadata. */
public final class Validation {
    private final Function<ResourceType, KindRules> rules;
    private final PodCheck pods;

    public Validation(Function<ResourceType, KindRules> rules) {
        this(rules, PodCheck.NONE);
    }

    public Validation(Function<ResourceType, KindRules> rules, PodCheck pods) {
        this.pods = pods;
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

    List<String> warnings(ResourceCall call, ObjectNode tree) {
        List<String> warnings = new ArrayList<>(rules.apply(call.type()).warnings(tree));
        if (call.path().subresource().isEmpty()) {
            warnings.addAll(pods.warnings(call.type().id(), tree));
        }
        return warnings;
    }

    void validate(ResourceType type, ObjectNode tree, List<Cause> causes) {
        MetadataRules.validate(type, tree, causes);
        rules.apply(type).validate(tree, causes);
    }

    void validateCreate(ResourceType type, ObjectNode tree, List<Cause> causes) {
        validate(type, tree, causes);
        rules.apply(type).validateCreate(tree, causes);
    }

    void validateUpdate(ResourceType type, ObjectNode next, ObjectNode before, List<Cause> causes) {
        MetadataRules.validateUpdate(next, before, causes);
        rules.apply(type).validateUpdate(next, asStoredToday(type, before, next), causes);
    }

    /**
     * Applies the current schema to the old object, so that newer defaults and removed fields do not count as changes.
     */
    private ObjectNode asStoredToday(ResourceType type, ObjectNode before, ObjectNode next) {
        if (type.isCustom() || next.path("spec").equals(before.path("spec"))) {
            return before;
        }
        ObjectNode today = before.deepCopy();
        Fields.prune(today, type.schema());
        fillIn(type, today);
        return today;
    }
}
