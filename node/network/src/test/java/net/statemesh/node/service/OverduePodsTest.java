// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OverduePodsTest {
    private final OverduePods overdue = new OverduePods();

    @Test
    void onlySandboxesThatOutliveAnImmediateDeletionAreStopped() {
        LocalPods pods = new LocalPods();
        var watch = pods.listener(() -> {});
        watch.listed(List.of(pod("running", null), pod("draining", 30L), pod("suspended", 1L)));
        watch.gone(pod("forced", 0L));
        watch.gone(pod("lost-in-a-restore", null));
        List<Sandboxes.Sandbox> live = Stream.of(
                        "running", "draining", "suspended", "forced", "lost-in-a-restore", "unknown")
                .map(uid -> new Sandboxes.Sandbox("of-" + uid, uid, null))
                .toList();

        assertThat(overdue.check(live, pods)).isEmpty();
        assertThat(overdue.check(live, pods)).isEmpty();
        assertThat(overdue.check(live, pods)).containsExactlyInAnyOrder("of-suspended", "of-forced");
    }

    private static Pod pod(String uid, Long graceSeconds) {
        return new PodBuilder()
                .withNewMetadata()
                .withName(uid)
                .withUid(uid)
                .withDeletionGracePeriodSeconds(graceSeconds)
                .endMetadata()
                .build();
    }
}
