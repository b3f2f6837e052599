// SPDX-License-Identifier: Apache-2.0
package net.statemesh.capacity.assess;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import net.statemesh.api.node.PodResponses;
import net.statemesh.api.node.TrustTier;
import org.junit.jupiter.api.Test;

class AttendanceTest {
    private final TestView zone = new TestView();
    private Instant now = Instant.EPOCH;
    private final Attendance attendance = new Attendance(now);

    @Test
    void downtimeCountsAndFades() {
        assertThat(after(NodeWatch.HALF_LIFE, node("a", false), node("b", true)).availability())
                .isEqualTo(0.5);
        assertThat(after(NodeWatch.HALF_LIFE, node("a", true), node("b", true)).availability())
                .isEqualTo(0.75);
    }

    @Test
    void joiningDrainsAndOutagesOfTheZoneDoNotCount() {
        after(Duration.ofMinutes(5), node("a", false));
        after(Duration.ofDays(1), TestView.drained(node("a", false)));
        after(Duration.ofDays(1), node("a", false), node("b", false), node("c", true));

        assertThat(after(Duration.ofSeconds(50), node("a", false), node("b", true))
                        .availability())
                .isEqualTo(1);
    }

    @Test
    void nodesOfOneOwnerAreNoOutageOfTheZone() {
        Node[] nodes = {node("a", false), node("b", false), node("c", true)};
        nodes[0].getMetadata().setLabels(Map.of(TrustTier.OWNER_LABEL, "0x1"));
        nodes[1].getMetadata().setLabels(Map.of(TrustTier.OWNER_LABEL, "0x1"));

        assertThat(after(NodeWatch.HALF_LIFE, nodes).availability()).isEqualTo(0.5);
    }

    @Test
    void availabilityIsWrittenHourlyAndAfterDowntime() {
        after(Duration.ZERO, node("a", true));
        assertThat(after(Duration.ofMinutes(30), node("a", false)).takeWrite(now))
                .isFalse();
        assertThat(after(Duration.ofSeconds(1), node("a", true)).takeWrite(now)).isTrue();
        assertThat(after(Duration.ofMinutes(59), node("a", true)).takeWrite(now))
                .isFalse();
        assertThat(after(Duration.ofMinutes(1), node("a", true)).takeWrite(now)).isTrue();
    }

    @Test
    void silenceCountsOnlyForHalfThePodsOfAReadyNode() {
        zone.responses = new PodResponses(2, 1, 575);
        NodeWatch watch = after(Duration.ofDays(1), node("a", true));
        assertThat(watch.hasSilentPods()).isFalse();
        assertThat(watch.slowness()).isEqualTo(0.5);

        zone.responses = new PodResponses(1, 1, 0);
        assertThat(after(Duration.ofDays(1), node("a", false)).hasSilentPods()).isFalse();
        assertThat(after(Duration.ofSeconds(59), node("a", true)).hasSilentPods())
                .isFalse();
        assertThat(after(Duration.ofSeconds(1), node("a", true)).hasSilentPods())
                .isTrue();
    }

    private NodeWatch after(Duration time, Node... nodes) {
        zone.nodes = List.of(nodes);
        now = now.plus(time);
        attendance.sample(zone, now);
        return attendance.of(nodes[0]).orElseThrow();
    }

    private static Node node(String name, boolean isReady) {
        return TestView.node(name, isReady)
                .edit()
                .editMetadata()
                .withUid(name)
                .withCreationTimestamp(Instant.EPOCH.toString())
                .endMetadata()
                .build();
    }
}
