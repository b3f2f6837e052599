// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The rollout progress of an object, modelled on {@code kubectl rollout status}. A paused or suspended object counts as
 * done, and a Job must complete.
 */
public record Progress(State state, String words) {
    private static final Set<String> AWAITED = Set.of(
            "apps/v1 Deployment",
            "apps/v1 StatefulSet",
            "apps/v1 DaemonSet",
            "apps/v1 ReplicaSet",
            "batch/v1 Job",
            "v1 Pod");

    public enum State {
        UNDERWAY,
        DONE,
        FAILED
    }

    public static boolean hasPods(Manifest manifest) {
        return AWAITED.contains(manifest.apiVersion() + " " + manifest.kind());
    }

    /** Returns an object's progress. Kinds that have nothing to wait for are always done. */
    public static Progress of(String kind, JsonNode object) {
        JsonNode status = object.path("status");
        boolean seen = status.path("observedGeneration").asLong()
                >= object.at("/metadata/generation").asLong();
        return switch (kind) {
            case "Deployment", "StatefulSet", "DaemonSet", "ReplicaSet" ->
                seen ? replicas(kind, object) : new Progress(State.UNDERWAY, "no controller has processed it yet");
            case "Job" -> job(object);
            case "Pod" -> pod(object);
            case "CustomResourceDefinition" -> when(holds(object, "Established").isPresent(), "established");
            case "Project" -> when(status.path("phase").asText().equals("Ready"), "ready");
            default -> new Progress(State.DONE, "");
        };
    }

    private static Progress replicas(String kind, JsonNode object) {
        JsonNode status = object.path("status");
        boolean daemons = kind.equals("DaemonSet");
        int wanted = daemons
                ? status.path("desiredNumberScheduled").asInt()
                : object.at("/spec/replicas").asInt(1);
        int ready = status.path(
                        daemons
                                ? "numberAvailable"
                                : kind.equals("StatefulSet") ? "readyReplicas" : "availableReplicas")
                .asInt();
        int updated = status.path(daemons ? "updatedNumberScheduled" : "updatedReplicas")
                .asInt();
        boolean rolls = !kind.equals("ReplicaSet")
                && !object.at("/spec/updateStrategy/type").asText().equals("OnDelete");
        int toUpdate = rolls
                ? wanted
                        - object.at("/spec/updateStrategy/rollingUpdate/partition")
                                .asInt()
                : 0;
        if (object.at("/spec/paused").asBoolean()) {
            return new Progress(State.DONE, "paused");
        }
        String words = ready + "/" + wanted + " ready";
        if (ready >= wanted && updated >= toUpdate && status.path("replicas").asInt() <= wanted) {
            return new Progress(State.DONE, words);
        }
        Optional<JsonNode> late = conditions(object)
                .filter(condition -> condition.path("reason").asText().equals("ProgressDeadlineExceeded"))
                .findFirst();
        return late.map(condition -> new Progress(State.FAILED, said(condition)))
                .orElseGet(() -> new Progress(
                        State.UNDERWAY,
                        words
                                + (rolls ? ", " + updated + " up to date" : "")
                                + holds(object, "ReplicaFailure")
                                        .map(failure -> "; " + said(failure))
                                        .orElse("")));
    }

    private static Progress job(JsonNode job) {
        if (job.at("/spec/suspend").asBoolean()) {
            return new Progress(State.DONE, "suspended");
        }
        return holds(job, "Failed")
                .map(failed -> new Progress(State.FAILED, said(failed)))
                .orElseGet(() -> when(holds(job, "Complete").isPresent(), "completed"));
    }

    private static Progress pod(JsonNode pod) {
        String phase = pod.at("/status/phase").asText();
        if (phase.equals("Failed")) {
            return new Progress(State.FAILED, "it has failed");
        }
        return phase.equals("Succeeded")
                ? when(true, "completed")
                : when(holds(pod, "Ready").isPresent(), "ready");
    }

    private static Progress when(boolean done, String words) {
        return done ? new Progress(State.DONE, words) : new Progress(State.UNDERWAY, "not " + words + " yet");
    }

    private static Optional<JsonNode> holds(JsonNode object, String type) {
        return conditions(object)
                .filter(condition -> condition.path("type").asText().equals(type)
                        && condition.path("status").asText().equals("True"))
                .findFirst();
    }

    static Stream<JsonNode> conditions(JsonNode object) {
        return object.at("/status/conditions").valueStream();
    }

    /** Formats the reason and message of a condition or container state. */
    static String said(JsonNode state) {
        String message = state.path("message").asText("").strip();
        return state.path("reason").asText("") + (message.isEmpty() ? "" : ": " + message);
    }
}
