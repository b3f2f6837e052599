// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.rules;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import net.statemesh.kube.embedded.object.Meta;

/**
 * Tells the API server which pods the zone's nodes refuse, so that it can warn when such a pod or pod template is
 * written, also in a dry run. The nodes remain the ones that enforce this. It is called concurrently, after the write,
 * and must not modify the object.
 */
@FunctionalInterface
public interface PodCheck {
    /** For nodes whose rules are not known. */
    PodCheck NONE = (_, _) -> List.of();

    /**
     * Why nodes refuse a pod with this {@code spec}. Each entry begins with the path of a field, starting at
     * {@code spec}.
     */
    List<String> problems(String namespace, JsonNode podSpec);

    /** The warnings for an object of any resource; empty unless it is a pod or contains a pod template. */
    default List<String> warnings(String resourceId, JsonNode object) {
        String template = switch (resourceId) {
            case "pods" -> "";
            case "podtemplates" -> "template.";
            case "replicationcontrollers",
                    "replicasets.apps",
                    "deployments.apps",
                    "statefulsets.apps",
                    "daemonsets.apps",
                    "jobs.batch" -> "spec.template.";
            case "cronjobs.batch" -> "spec.jobTemplate.spec.template.";
            default -> null;
        };
        if (template == null) {
            return List.of();
        }
        JsonNode spec = object.at("/" + template.replace('.', '/') + "spec");
        return spec.isObject()
                ? problems(Meta.namespace(object), spec).stream()
                        .map(problem -> "nodes will refuse this pod: " + template + problem)
                        .toList()
                : List.of();
    }
}
