// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.cri;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.machine.Json;
import net.statemesh.node.cri.wire.Container;
import net.statemesh.node.cri.wire.ContainerStatus;
import net.statemesh.node.cri.wire.Image;
import net.statemesh.node.cri.wire.PodSandbox;
import net.statemesh.node.cri.wire.PodSandboxState;
import net.statemesh.node.cri.wire.PodSandboxStatus;
import net.statemesh.node.cri.wire.RuntimeStatus;

/** Converts CRI messages to the agent's view records. */
final class CriViews {
    /** The prefix of the node's end of a veth pair. */
    private static final String OUTER_END = "veth";

    private static final String INNER_END = "eth0";

    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    /** The conditions that CRI requires. Others are informational, such as containerd's deprecation warning. */
    private static final Set<String> NEEDED_CONDITIONS = Set.of("RuntimeReady", "NetworkReady");

    private CriViews() {}

    /** Returns the first required condition that is false. */
    static Optional<String> complaint(RuntimeStatus status) {
        return status.getConditionsList().stream()
                .filter(condition -> NEEDED_CONDITIONS.contains(condition.getType()) && !condition.getStatus())
                .map(condition -> condition.getType() + ": " + condition.getReason() + " " + condition.getMessage())
                .findFirst();
    }

    static SandboxView sandbox(PodSandboxStatus status) {
        return new SandboxView(
                status.getId(),
                status.getMetadata().getAttempt(),
                status.getState() == PodSandboxState.SANDBOX_READY,
                instant(status.getCreatedAt()),
                status.getNetwork().getIp());
    }

    static ContainerView container(ContainerStatus status, String sandboxId) {
        return new ContainerView(
                status.getId(),
                sandboxId,
                status.getMetadata().getName(),
                status.getMetadata().getAttempt(),
                switch (status.getState()) {
                    case CONTAINER_CREATED -> ContainerView.State.CREATED;
                    case CONTAINER_RUNNING -> ContainerView.State.RUNNING;
                    case CONTAINER_EXITED -> ContainerView.State.EXITED;
                    case CONTAINER_UNKNOWN, UNRECOGNIZED -> ContainerView.State.UNKNOWN;
                },
                instant(status.getCreatedAt()),
                instant(status.getStartedAt()),
                instant(status.getFinishedAt()),
                status.getExitCode(),
                status.getReason(),
                status.getMessage(),
                status.getImage().getImage(),
                status.getImageRef(),
                Map.copyOf(status.getAnnotationsMap()));
    }

    /** Listings do not include the group of the image's user. */
    static ImageView image(Image image) {
        return image(image, image.hasUid() ? String.valueOf(image.getUid().getValue()) : image.getUsername());
    }

    static ImageView image(Image image, String user) {
        return new ImageView(
                image.getId(),
                List.copyOf(image.getRepoTagsList()),
                List.copyOf(image.getRepoDigestsList()),
                image.getSize(),
                user,
                image.getPinned());
    }

    static Map<String, PodGlance> glances(List<PodSandbox> sandboxes, List<Container> containers) {
        Map<String, List<String>> parts = new TreeMap<>();
        Map<String, String[]> names = new TreeMap<>();
        Stream.concat(
                        sandboxes.stream().map(s -> entry(s.getLabelsMap(), s.getId() + ":" + s.getState(), names)),
                        containers.stream().map(c -> entry(c.getLabelsMap(), c.getId() + ":" + c.getState(), names)))
                .filter(e -> !e.getKey().isEmpty())
                .forEach(e -> parts.computeIfAbsent(e.getKey(), _ -> new java.util.ArrayList<>())
                        .add(e.getValue()));
        return parts.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, e -> {
            String[] name = names.getOrDefault(e.getKey(), new String[] {"", ""});
            return new PodGlance(
                    e.getKey(), name[0], name[1], e.getValue().stream().sorted().collect(Collectors.joining(" ")));
        }));
    }

    private static Map.Entry<String, String> entry(
            Map<String, String> labels, String part, Map<String, String[]> names) {
        String uid = labels.getOrDefault(Labels.POD_UID, "");
        names.put(
                uid,
                new String[] {labels.getOrDefault(Labels.POD_NAMESPACE, ""), labels.getOrDefault(Labels.POD_NAME, "")});
        return Map.entry(uid, part);
    }

    private static Instant instant(long nanos) {
        return nanos <= 0 ? Instant.EPOCH : Instant.ofEpochSecond(nanos / NANOS_PER_SECOND, nanos % NANOS_PER_SECOND);
    }

    /** Reads the veth pair from the CNI result that containerd stores. Only the pod's end has a namespace. */
    static Optional<SandboxLink> link(PodSandboxStatus status, Map<String, String> info) {
        JsonNode interfaces =
                Json.treeOrMissing(info.getOrDefault("info", "{}")).at("/cniResult/Interfaces");
        String address = status.getNetwork().getIp();
        return interfaces.properties().stream()
                .filter(each -> each.getKey().startsWith(OUTER_END)
                        && each.getValue().path("Sandbox").asText("").isEmpty())
                .findFirst()
                .map(outer -> new SandboxLink(
                        outer.getKey(),
                        interfaces.path(INNER_END).path("Mac").asText(),
                        address,
                        interfaces.path(INNER_END).path("Sandbox").asText()))
                .filter(link -> !address.isEmpty() && !link.mac().isEmpty());
    }
}
