// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.zone;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.statemesh.metering.evidence.Allocation;

/** Finds the pods that a node has interrupted by its own fault. In doubt, it blames no node. Not thread-safe. */
final class Outages {
    /** A longer time between two samples is an outage of the control plane. */
    static final int MAX_GAP_SECONDS = 15;

    /** A failure counts after this time, in which an outage of the whole zone becomes visible. */
    private static final int CONFIRMATION_SECONDS = 10;

    /** Nodes that go down within this time may have a common cause. */
    private static final int TOGETHER_SECONDS = 60;

    /** The end of a pod and the failure of its node arrive through different watches, in any order. */
    private static final int WATCH_DELAY_SECONDS = 3;

    private record Running(Allocation pod, long seenAt) {}

    private static final class Watched {
        final Map<String, Running> pods = new HashMap<>();
        long liveAt;
        long notFailedAt;
    }

    private final Map<String, Watched> watched = new HashMap<>();
    private long sampledAt;
    private long watchingSince;

    /**
     * Returns each interrupted pod once.
     *
     * @param running the pods on live nodes whose earnings are held back
     */
    List<Allocation> sample(long now, Map<String, MeteredNode> nodes, List<Allocation> running) {
        if (Math.abs(now - sampledAt) > MAX_GAP_SECONDS) {
            watched.clear();
            watchingSince = now;
        }
        sampledAt = now;
        if (now - watchingSince < MAX_GAP_SECONDS || (running.isEmpty() && watched.isEmpty())) {
            return List.of();
        }
        watched.keySet().retainAll(nodes.keySet());
        running.forEach(pod -> watch(pod.node()).pods.put(pod.id(), new Running(pod, now)));
        nodes.forEach((name, node) -> follow(now, name, node));
        List<Watched> down =
                watched.values().stream().filter(node -> node.liveAt < now).toList();
        boolean isZoneWide = down.stream()
                        .filter(node -> now - node.liveAt <= TOGETHER_SECONDS)
                        .count()
                > nodes.values().stream().filter(MeteredNode::live).count();
        List<Allocation> interrupted = new ArrayList<>();
        for (Watched node : down) {
            if (isZoneWide) {
                node.pods.clear();
            } else if (now - node.notFailedAt > CONFIRMATION_SECONDS) {
                node.pods.values().forEach(each -> interrupted.add(each.pod()));
                node.pods.clear();
            }
        }
        return Collections.unmodifiableList(interrupted);
    }

    private void follow(long now, String name, MeteredNode node) {
        if (node.live() && node.conduct().announced()) {
            watched.remove(name);
        } else if (node.live()) {
            Watched known = watch(name);
            known.pods.values().removeIf(pod -> now - pod.seenAt() > WATCH_DELAY_SECONDS);
            known.liveAt = now;
        }
        if (!node.conduct().failed() && watched.containsKey(name)) {
            watch(name).notFailedAt = now;
        }
    }

    private Watched watch(String name) {
        return watched.computeIfAbsent(name, _ -> new Watched());
    }
}
