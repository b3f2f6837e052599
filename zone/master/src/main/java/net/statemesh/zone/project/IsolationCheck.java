// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.project;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.function.BiPredicate;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.SystemNames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.access.ConsoleNames;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.install.IsolationTestPolicy;
import net.statemesh.zone.install.ZonePods;
import net.statemesh.zone.queue.WorkQueue;

/**
 * Keeps new projects out of an existing cluster until its network plugin is seen to enforce the
 * {@link IsolationTestPolicy}. Projects that have a namespace, such as {@code default}, are not affected.
 */
record IsolationCheck(ZoneCache cache, WorkQueue<String> queue) {
    private static final Duration RETRY = Duration.ofSeconds(15);
    /** Long enough for a retransmitted SYN, so that one lost packet does not pass for enforcement. */
    private static final int CONNECT_MILLIS = 2_000;

    /** Blocks for the test, and queues a refused project again. */
    boolean refuses(String project) {
        boolean refuses = cache.namespaces().getIndexer().getByKey(project) == null
                && isRequired()
                && !isEnforced(cache.podsOfProject(SystemNames.NAMESPACE), IsolationCheck::connects);
        if (refuses) {
            queue.addAfter(project, RETRY);
        }
        return refuses;
    }

    private boolean isRequired() {
        return cache.policies().getIndexer().getByKey(SystemNames.NAMESPACE + "/" + IsolationTestPolicy.NAME) != null
                && cache.settings().getStore().list().stream()
                        .noneMatch(settings -> "true".equals(settings.getData().get(ZoneSettings.ALLOW_UNISOLATED)));
    }

    /** A ready console listens on both ports. The open one is tried last, to show that the pod is still there. */
    static boolean isEnforced(List<Pod> system, BiPredicate<String, Integer> connects) {
        return system.stream()
                .filter(pod ->
                        ConsoleNames.NAME.equals(pod.getMetadata().getLabels().get(ZonePods.PART)))
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null && StatusConditions.isReady(pod))
                .map(pod -> pod.getStatus().getPodIP())
                .anyMatch(address -> !connects.test(address, IsolationTestPolicy.CLOSED_PORT)
                        && connects.test(address, IsolationTestPolicy.OPEN_PORT));
    }

    private static boolean connects(String address, int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.ofLiteral(address), port), CONNECT_MILLIS);
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
