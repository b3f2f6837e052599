// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.admission;

import static net.statemesh.zone.admission.PolicyBuilder.CREATE;
import static net.statemesh.zone.admission.PolicyBuilder.UPDATE;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.crd.Definitions;

/**
 * Rejects unknown fields in entrypoints, because a misspelled rule would remove a guard. Kubernetes prunes unknown
 * fields before admission, so the installed schema preserves them, and a policy that is generated from the same schema
 * rejects them.
 */
public final class StrictEntrypoints {
    static final String POLICY = "statemesh-entrypoints";

    /** Their entrypoints have the same schema. */
    private static final List<String> RESOURCES = List.of("applications", "virtualmachines");

    private StrictEntrypoints() {}

    /** Returns a CRD with entrypoints as the policy needs it, and any other object unchanged. */
    public static HasMetadata preservingUnknownFields(HasMetadata object) {
        if (object instanceof CustomResourceDefinition definition && hasEntrypoints(definition)) {
            CustomResourceDefinition copy = new KubernetesSerialization().clone(definition);
            objectsInEntrypoint(copy).values().forEach(schema -> schema.setXKubernetesPreserveUnknownFields(true));
            return copy;
        }
        return object;
    }

    static PolicyBuilder policy() {
        PolicyBuilder policy = new PolicyBuilder(POLICY).on(ApiGroup.GROUP, RESOURCES, CREATE, UPDATE);
        knownFields()
                .forEach((path, known) -> policy.forbid(
                        "unknown" + path.replace('.', '_'),
                        unknownFields(path, known),
                        "unknown field \"${found}\" in spec.entrypoints[]" + path + "; use one of "
                                + String.join(", ", known)));
        return policy;
    }

    /** Returns an expression that is true if this policy denies the request. */
    static String denies() {
        return knownFields().entrySet().stream()
                .map(fields -> "size(" + unknownFields(fields.getKey(), fields.getValue()) + ") > 0")
                .collect(Collectors.joining(" || "));
    }

    private static String unknownFields(String path, Set<String> known) {
        return """
                object.spec.?entrypoints.orValue([])
                  .map(e, optional.of(dyn(e))%s.orValue({}).filter(k, !(k in %s)))
                  .filter(keys, size(keys) > 0).map(keys, keys.join(', '))
                """.formatted(path.replace(".", ".?"), Cel.list(known));
    }

    private static Map<String, Set<String>> knownFields() {
        CustomResourceDefinition definition = Definitions.all().stream()
                .filter(StrictEntrypoints::hasEntrypoints)
                .findFirst()
                .orElseThrow();
        Map<String, Set<String>> known = new TreeMap<>();
        objectsInEntrypoint(definition)
                .forEach((path, schema) ->
                        known.put(path, new TreeSet<>(schema.getProperties().keySet())));
        return known;
    }

    private static boolean hasEntrypoints(CustomResourceDefinition definition) {
        return definition.getSpec().getGroup().equals(ApiGroup.GROUP)
                && RESOURCES.contains(definition.getSpec().getNames().getPlural());
    }

    /** Returns the schemas with named fields by their path from the entrypoint, such as {@code .rules.cors}. */
    private static Map<String, JSONSchemaProps> objectsInEntrypoint(CustomResourceDefinition definition) {
        JSONSchemaProps schema =
                definition.getSpec().getVersions().getFirst().getSchema().getOpenAPIV3Schema();
        for (String field : List.of("spec", "entrypoints")) {
            schema = Objects.requireNonNull(schema.getProperties().get(field), field);
        }
        Map<String, JSONSchemaProps> found = new TreeMap<>();
        collect("", schema.getItems().getSchema(), found);
        return found;
    }

    private static void collect(String path, JSONSchemaProps schema, Map<String, JSONSchemaProps> found) {
        if (schema.getItems() != null
                && !schema.getItems().getSchema().getProperties().isEmpty()) {
            throw new IllegalStateException("the policy " + POLICY + " cannot check the list of objects at " + path);
        }
        if (!schema.getProperties().isEmpty()) {
            found.put(path, schema);
            schema.getProperties().forEach((name, child) -> collect(path + "." + name, child, found));
        }
    }
}
