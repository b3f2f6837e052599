// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.api.ImagePulls;
import net.statemesh.api.Reason;

/**
 * The cause of a pod not being ready, derived from its status.
 *
 * @param container the container whose log may say more, or empty if none has run
 * @param reason a {@link Reason} for a failed image pull or repeated exits, which waiting will not resolve;
 *     otherwise empty
 */
public record PodTrouble(String pod, String container, String reason, String words) {
    /** Containers often exit a few times while their dependencies are starting. */
    public static final int TOLERATED_RESTARTS = 3;

    private static final Set<String> NO_IMAGE =
            Set.of("ErrImagePull", "ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull");
    private static final Set<String> USUAL = Set.of("", "ContainerCreating", "PodInitializing");

    /** Returns empty if the pod is ready or is starting normally. */
    public static Optional<PodTrouble> of(JsonNode pod) {
        String name = pod.at("/metadata/name").asText();
        return Stream.of("/status/initContainerStatuses", "/status/containerStatuses")
                .flatMap(statuses -> pod.at(statuses).valueStream())
                .flatMap(status -> ofContainer(name, status).stream())
                .findFirst()
                .or(() -> Progress.conditions(pod)
                        .filter(condition -> condition.path("type").asText().equals("PodScheduled")
                                && condition.path("status").asText().equals("False"))
                        .map(condition -> new PodTrouble(name, "", "", Progress.said(condition)))
                        .findFirst());
    }

    private static Optional<PodTrouble> ofContainer(String pod, JsonNode status) {
        String container = status.path("name").asText();
        String waiting = status.at("/state/waiting/reason").asText("");
        JsonNode ended =
                status.at(status.at("/state/terminated").isObject() ? "/state/terminated" : "/lastState/terminated");
        if (status.path("ready").asBoolean()
                || status.at("/state/terminated/exitCode").asInt(-1) == 0) {
            return Optional.empty();
        }
        if (!USUAL.contains(waiting) && !waiting.equals("CrashLoopBackOff")) {
            boolean isInterrupted = ImagePulls.isInterruption(
                    status.at("/state/waiting/message").asText());
            String reason = NO_IMAGE.contains(waiting) && !isInterrupted ? Reason.IMAGE_PULL_FAILED : "";
            return Optional.of(new PodTrouble(
                    pod,
                    "",
                    reason,
                    "container " + container + " is waiting: " + Progress.said(status.at("/state/waiting"))));
        }
        // The kubelet reports ContainerStatusUnknown for a container that it stopped before creating it.
        if (ended.isObject() && !ended.path("reason").asText().equals("ContainerStatusUnknown")) {
            String reason =
                    ended.path("reason").asText().equals("OOMKilled") ? Reason.OUT_OF_MEMORY : Reason.CRASH_LOOPING;
            boolean lasting = status.path("restartCount").asInt() >= TOLERATED_RESTARTS
                    && !status.at("/state/running").isObject();
            return Optional.of(new PodTrouble(
                    pod,
                    container,
                    lasting ? reason : "",
                    "container " + container + " terminated with exit code "
                            + ended.path("exitCode").asInt() + " ("
                            + ended.path("reason").asText() + ")"));
        }
        return status.at("/state/running").isObject()
                ? Optional.of(new PodTrouble(pod, container, "", "container " + container + " runs, but is not ready"))
                : Optional.empty();
    }

    @Override
    public String toString() {
        return pod + ": " + words;
    }
}
