// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OverduePodsTest {
    private final OverduePods overdue = new OverduePods();

    @Test
    void onlyPodsThatOutliveAnImmediateDeletionAreStopped() {
        LocalPods pods = new LocalPods();
        var watch = pods.listener(() -> {});
        watch.listed(List.of(pod("running", null), pod("draining", 30L), pod("suspended", 1L)));
        watch.gone(pod("forced", 0L));
        watch.gone(pod("lost-in-a-restore", null));
        Set<String> live = Set.of("running", "draining", "suspended", "forced", "lost-in-a-restore", "unknown");

        assertThat(overdue.check(live, pods)).isEmpty();
        assertThat(overdue.check(live, pods)).isEmpty();
        assertThat(overdue.check(live, pods)).containsExactlyInAnyOrder("suspended", "forced");
    }

    @Test
    void podThatStartsAfterItsGracePeriodIsKilledUntilItsSandboxIsGone() {
        LocalPods pods = new LocalPods();
        pods.listener(() -> {}).listed(List.of(pod("late", 1L)));
        assertThat(overdue.check(Set.of(), pods)).isEmpty();
        assertThat(overdue.check(Set.of(), pods)).isEmpty();

        assertThat(overdue.check(Set.of("late"), pods)).containsExactly("late");
        assertThat(overdue.check(Set.of("late"), pods)).containsExactly("late");
        assertThat(overdue.check(Set.of(), pods)).isEmpty();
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
