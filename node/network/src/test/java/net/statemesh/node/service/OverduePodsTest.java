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
        List<Pod> pods = List.of(pod("running", null), pod("draining", 30L), pod("suspended", 1L));
        String[] live = {"running", "draining", "suspended", "forced"};

        assertThat(check(pods, live)).isEmpty();
        assertThat(check(pods, live)).isEmpty();
        assertThat(check(pods, live)).containsExactlyInAnyOrder("of-suspended", "of-forced");
    }

    @Test
    void podThatWasBrieflyUnknownKeepsRunning() {
        check(List.of(), "new");
        check(List.of(), "new");

        assertThat(check(List.of(pod("new", null)), "new")).isEmpty();
        assertThat(check(List.of(), "new")).isEmpty();
    }

    private List<String> check(List<Pod> pods, String... live) {
        return overdue.check(Stream.of(live).map(uid -> new Sandboxes.Sandbox("of-" + uid, uid, null)), pods);
    }

    private static Pod pod(String uid, Long graceSeconds) {
        return new PodBuilder()
                .withNewMetadata()
                .withUid(uid)
                .withDeletionGracePeriodSeconds(graceSeconds)
                .endMetadata()
                .build();
    }
}
