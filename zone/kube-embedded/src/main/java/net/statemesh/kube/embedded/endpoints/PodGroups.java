// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.endpoints;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.kube.embedded.store.ObjectKey;
import net.statemesh.kube.embedded.store.StoredObject;

/**
 * Maintains one EndpointSlice, without a Service, for each group of pods with the same namespace, labels and named
 * ports. It omits terminated pods, host-network pods and pods without an address. Nodes need this data to enforce
 * network policies, but may not list other nodes' pods. Only the endpoint controller's worker uses it, calling
 * {@link #start} first.
 */
final class PodGroups {
    /** The {@link Slices#MANAGED_BY} value that marks these slices. */
    static final String MANAGER = "pod-groups";

    private static final String PREFIX = "pods-";
    private static final int DIGEST_BYTES = 8;

    private final SliceWriter writer;
    /** Sorted, so that an unchanged group produces an identical slice. */
    private final SortedMap<ObjectKey, Member> members = new TreeMap<>();

    private record Member(ObjectKey group, JsonNode labels, ArrayNode ports, String address) {}

    PodGroups(SliceWriter writer) {
        this.writer = writer;
    }

    /** Returns all groups, including stale ones from an earlier run. */
    Set<ObjectKey> start() {
        writer.store()
                .list("pods", "")
                .objects()
                .forEach(pod -> member(pod).ifPresent(member -> members.put(pod.key(), member)));
        Set<ObjectKey> groups = new TreeSet<>();
        members.values().forEach(member -> groups.add(member.group()));
        writer.ofManager(MANAGER).forEach(slice -> groups.add(slice.key()));
        return groups;
    }

    /** Returns the groups that have changed. */
    Stream<ObjectKey> podChanged(ObjectKey pod) {
        Optional<Member> now = Optional.ofNullable(writer.store().get(pod)).flatMap(this::member);
        Optional<Member> before =
                Optional.ofNullable(now.isPresent() ? members.put(pod, now.get()) : members.remove(pod));
        return now.equals(before)
                ? Stream.empty()
                : Stream.of(before, now).flatMap(Optional::stream).map(Member::group);
    }

    /** Reconciles the slice of one group. */
    void write(ObjectKey group) {
        List<Member> all = members.values().stream()
                .filter(member -> member.group().equals(group))
                .toList();
        if (all.isEmpty()) {
            writer.remove(group, MANAGER);
        } else {
            writer.write(group, slice(all), MANAGER);
        }
    }

    private static ObjectNode slice(List<Member> members) {
        ObjectNode slice = Json.object();
        ObjectNode labels = Meta.of(slice).putObject("labels");
        if (members.getFirst().labels() instanceof ObjectNode own) {
            labels.setAll(own.deepCopy());
        }
        labels.put(Slices.MANAGED_BY, MANAGER);
        slice.put("addressType", "IPv4");
        ArrayNode endpoints = slice.putArray("endpoints");
        members.forEach(member -> endpoints.addObject().putArray("addresses").add(member.address()));
        slice.set("ports", members.getFirst().ports().deepCopy());
        return slice;
    }

    private Optional<Member> member(StoredObject pod) {
        ObjectNode tree = pod.tree();
        if (!hasPlace(tree)) {
            return Optional.empty();
        }
        ArrayNode ports = ports(tree);
        ObjectKey group = writer.key(pod.key().namespace(), name(Meta.labels(tree), ports));
        return Optional.of(new Member(group, Meta.labels(tree), ports, Json.text(tree, "status", "podIP")));
    }

    private static boolean hasPlace(JsonNode pod) {
        return Slices.isReachable(pod) && !Json.at(pod, "spec", "hostNetwork").asBoolean(false);
    }

    private static ArrayNode ports(JsonNode pod) {
        ArrayNode ports = Json.array();
        Json.at(pod, "spec", "containers")
                .valueStream()
                .flatMap(container -> container.path("ports").valueStream())
                .filter(port -> port.hasNonNull("name"))
                .forEach(port -> ports.addObject()
                        .put("name", port.path("name").asText())
                        .put("port", port.path("containerPort").asInt())
                        .put("protocol", port.path("protocol").asText("TCP")));
        return ports;
    }

    private static String name(JsonNode labels, ArrayNode ports) {
        Map<String, String> sorted = new TreeMap<>();
        labels.properties()
                .forEach(label -> sorted.put(label.getKey(), label.getValue().asText()));
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256")
                    .digest((sorted.toString() + ports).getBytes(StandardCharsets.UTF_8));
            return PREFIX + HexFormat.of().formatHex(digest, 0, DIGEST_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
