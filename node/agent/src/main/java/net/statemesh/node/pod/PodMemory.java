// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.pod;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import net.statemesh.node.probe.ProbeKind;
import net.statemesh.node.probe.ProbeState;
import org.jspecify.annotations.Nullable;

/**
 * The agent's immutable, in-memory state for a pod, in addition to its spec and the runtime's state. Losing it is
 * harmless: a restarted agent begins with {@link #EMPTY}.
 *
 * @param underWay the keys of running actions
 * @param failures the last failure by action key
 * @param images the image for each container's next start, by container name
 * @param probes the probe states by container ID and kind
 * @param status the last computed status
 */
record PodMemory(
        Set<String> underWay,
        Map<String, Failure> failures,
        Map<String, Image> images,
        Map<String, Map<ProbeKind, ProbeState>> probes,
        @Nullable PodStatus status) {
    /**
     * An image that is present on the node.
     *
     * @param name the name in the pod's spec
     * @param reference the runtime's reference
     */
    record Image(String name, String reference) {}

    static final PodMemory EMPTY = new PodMemory(Set.of(), Map.of(), Map.of(), Map.of(), null);

    PodMemory {
        underWay = Set.copyOf(underWay);
        failures = Map.copyOf(failures);
        images = Map.copyOf(images);
        probes = Map.copyOf(probes);
    }

    boolean isUnderWay(String key) {
        return underWay.contains(key);
    }

    boolean anyUnderWay(Predicate<String> keys) {
        return underWay.stream().anyMatch(keys);
    }

    PodMemory begun(String key) {
        Set<String> next = new HashSet<>(underWay);
        next.add(key);
        return new PodMemory(next, failures, images, probes, status);
    }

    /** Records that the action succeeded. */
    PodMemory done(String key) {
        Map<String, Failure> next = new HashMap<>(failures);
        next.remove(key);
        return new PodMemory(without(key), next, images, probes, status);
    }

    PodMemory failed(String key, Failure failure) {
        return new PodMemory(without(key), with(failures, key, failure), images, probes, status);
    }

    PodMemory imageReady(String container, Image image) {
        return new PodMemory(underWay, failures, with(images, container, image), probes, status);
    }

    /** Returns the reference of the container's current image, or null if it is not resolved yet. */
    @Nullable
    String image(Container container) {
        Image image = images.get(container.getName());
        return image != null && image.name().equals(container.getImage()) ? image.reference() : null;
    }

    /** Clears all backoffs, so that failed actions are retried immediately. */
    PodMemory withoutFailures() {
        return new PodMemory(underWay, Map.of(), images, probes, status);
    }

    /** Makes the container's next start resolve its image again. */
    PodMemory imageUsed(String container) {
        Map<String, Image> next = new HashMap<>(images);
        next.remove(container);
        return new PodMemory(underWay, failures, next, probes, status);
    }

    PodMemory probed(String containerId, ProbeKind kind, ProbeState state) {
        Map<ProbeKind, ProbeState> ofContainer = with(probes.getOrDefault(containerId, Map.of()), kind, state);
        return new PodMemory(underWay, failures, images, with(probes, containerId, Map.copyOf(ofContainer)), status);
    }

    PodMemory keepProbes(Set<String> containerIds) {
        Map<String, Map<ProbeKind, ProbeState>> next = new HashMap<>(probes);
        next.keySet().retainAll(containerIds);
        return new PodMemory(underWay, failures, images, next, status);
    }

    PodMemory withProbes(Map<String, Map<ProbeKind, ProbeState>> begun) {
        Map<String, Map<ProbeKind, ProbeState>> next = new HashMap<>(probes);
        begun.forEach((id, states) -> next.put(id, Map.copyOf(states)));
        return new PodMemory(underWay, failures, images, next, status);
    }

    PodMemory reported(PodStatus newStatus) {
        return new PodMemory(underWay, failures, images, probes, newStatus);
    }

    private Set<String> without(String key) {
        Set<String> next = new HashSet<>(underWay);
        next.remove(key);
        return next;
    }

    private static <K, V> Map<K, V> with(Map<K, V> map, K key, V value) {
        Map<K, V> next = new HashMap<>(map);
        next.put(key, value);
        return next;
    }
}
