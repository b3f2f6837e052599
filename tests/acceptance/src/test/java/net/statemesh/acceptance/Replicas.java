// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.Stream;

/** The pods of a zone, and what is told of its objects, as kubectl shows them. */
public final class Replicas {
    private Replicas() {}

    /** Container ids and restart counts of all replicas: the same list means that nothing was touched. */
    static List<String> containers(Zone zone) {
        return containers(pods(zone.admin(), "-A", "-l", "statemesh.net/application"));
    }

    /** The same of one application. */
    static List<String> containers(Zone zone, String application) {
        return containers(zone.owner(), application);
    }

    public static List<String> containers(Actor owner, String application) {
        return containers(replicas(owner, application));
    }

    private static List<String> containers(Stream<JsonNode> pods) {
        return pods.map(pod -> name(pod) + " "
                        + pod.path("status")
                                .path("containerStatuses")
                                .path(0)
                                .path("containerID")
                                .asText()
                        + " restarts "
                        + pod.path("status")
                                .path("containerStatuses")
                                .path(0)
                                .path("restartCount")
                                .asInt())
                .sorted()
                .toList();
    }

    /** Nodes of the ready replicas of an application, one for each. */
    static List<String> readyOn(Zone zone, String application) {
        return readyOn(zone.owner(), application);
    }

    public static List<String> readyOn(Actor owner, String application) {
        return replicas(owner, application)
                .filter(Replicas::isReady)
                .map(pod -> pod.path("spec").path("nodeName").asText())
                .sorted()
                .toList();
    }

    static List<String> names(Zone zone, String application) {
        return replicas(zone.owner(), application).map(Replicas::name).sorted().toList();
    }

    /** Messages of the events that an object has with this reason. */
    static String events(Zone zone, String reason, String object) {
        return zone.admin()
                .kubectl(
                        "get",
                        "events",
                        "-A",
                        "--field-selector",
                        "reason=" + reason + ",involvedObject.name=" + object,
                        "-o",
                        "jsonpath={.items[*].message}")
                .succeeded();
    }

    private static boolean isReady(JsonNode pod) {
        return pod.path("metadata").path("deletionTimestamp").isMissingNode()
                && pod.path("status")
                        .path("conditions")
                        .valueStream()
                        .anyMatch(condition -> condition.path("type").asText().equals("Ready")
                                && condition.path("status").asText().equals("True"));
    }

    private static String name(JsonNode pod) {
        return pod.path("metadata").path("name").asText();
    }

    /** Returns the ready replicas of an application in the owner's project. */
    public static List<JsonNode> ready(Actor owner, String application) {
        return replicas(owner, application).filter(Replicas::isReady).toList();
    }

    private static Stream<JsonNode> replicas(Actor owner, String application) {
        return pods(owner, "-l", "statemesh.net/application=" + application);
    }

    private static Stream<JsonNode> pods(Actor actor, String... which) {
        String[] command = Stream.concat(Stream.of("get", "pods", "-o", "json"), Stream.of(which))
                .toArray(String[]::new);
        return actor.kubectl(command).json().path("items").valueStream();
    }
}
