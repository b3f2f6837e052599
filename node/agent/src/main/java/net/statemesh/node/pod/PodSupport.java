// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.pod;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.machine.Json;

/**
 * The part of the agent's admission that is the same on every node, so that the master can check a pod before it
 * reaches one.
 */
public final class PodSupport {
    private static final int MAX_PROBLEMS = 10;

    private PodSupport() {}

    /**
     * Returns at most ten reasons why the agent refuses a pod with this spec, one per field. They may be incomplete,
     * but are empty only if these checks pass.
     */
    public static List<String> problems(String namespace, JsonNode podSpec) {
        Set<String> fields = new HashSet<>();
        return Stream.concat(confinement(namespace, podSpec), FieldTable.refusals(podSpec))
                .map(Refusal::message)
                .filter(message -> fields.add(field(message)))
                .limit(MAX_PROBLEMS)
                .toList();
    }

    /** The two checks name a host port by different paths. */
    private static String field(String message) {
        return message.split(" ", 2)[0].replaceFirst("\\[[^\\[]*]\\.hostPort$", "");
    }

    private static Stream<Refusal> confinement(String namespace, JsonNode podSpec) {
        try {
            return Refusal.all(namespace, Json.standard().treeToValue(podSpec, PodSpec.class));
        } catch (JsonProcessingException e) {
            return Stream.of(new Refusal("FieldUnsupported", "spec cannot be read: " + e.getOriginalMessage()));
        }
    }
}
