// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.history;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.ObjectReference;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.api.SystemNames;
import net.statemesh.api.history.History;

/**
 * The object that a History is about.
 *
 * @param namespace the History's namespace
 * @param kind {@code Application}, {@code Node}, {@code Project} or a workload kind
 */
public record Subject(String namespace, String kind, String name) {
    public static final String APPLICATION = "Application";
    public static final String NODE = "Node";
    public static final String PROJECT = "Project";

    /** {@code APPLICATION-ID-REVISION-NUMBER}, as the master names replicas. */
    private static final Pattern REPLICA = Pattern.compile("(.+)-[a-z0-9]{5}-[a-z2-7]{5}-[a-z0-9]+");

    /**
     * Returns an Event's subject. A replica's Events belong to its application, even after the pod is gone. The caller
     * resolves workloads.
     *
     * @param applicationOfPod maps a pod name in the Event's namespace to its application, if known
     */
    public static Optional<Subject> of(Event event, Function<String, Optional<String>> applicationOfPod) {
        ObjectReference about = event.getInvolvedObject();
        if (about == null || about.getName() == null) {
            return Optional.empty();
        }
        String namespace = event.getMetadata().getNamespace();
        String name = about.getName();
        return switch (Objects.requireNonNullElse(about.getKind(), "")) {
            case APPLICATION -> Optional.of(new Subject(namespace, APPLICATION, name));
            // Owners can create Events in their projects, which must not reach the history of a node or of another
            // project.
            case NODE, PROJECT ->
                List.of(SystemNames.DEFAULT_PROJECT, SystemNames.NAMESPACE).contains(namespace)
                        ? Optional.of(new Subject(SystemNames.NAMESPACE, about.getKind(), name))
                        : Optional.empty();
            case "Pod" ->
                applicationOfPod
                        .apply(name)
                        .or(() -> applicationIn(name))
                        .map(application -> new Subject(namespace, APPLICATION, application));
            default -> Optional.empty();
        };
    }

    private static Optional<String> applicationIn(String replica) {
        Matcher matcher = REPLICA.matcher(replica);
        return matcher.matches() ? Optional.of(matcher.group(1)) : Optional.empty();
    }

    public String historyName() {
        return History.nameOf(kind, name);
    }
}
