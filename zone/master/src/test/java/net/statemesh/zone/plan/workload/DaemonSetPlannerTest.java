// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeSpecBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import java.util.List;
import net.statemesh.api.Labels;
import net.statemesh.api.Reason;
import net.statemesh.api.StatusConditions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class DaemonSetPlannerTest {
    private final World world = new World(1);

    private static String spec(int surge, int unavailable) {
        return "updateStrategy: {type: RollingUpdate, rollingUpdate: {maxSurge: " + surge + ", maxUnavailable: "
                + unavailable + "}}, " + World.podsOf("v0");
    }

    private List<String> nodes() {
        return world.all(Pod.class).stream()
                .map(pod -> pod.getSpec().getNodeName())
                .sorted()
                .toList();
    }

    private void taint(String node, String effect) {
        world.api.edit(
                Node.class,
                node,
                tainted -> tainted.setSpec(new NodeSpecBuilder()
                        .addNewTaint(effect, "kept", null, null)
                        .build()));
        world.settle();
    }

    @Test
    @Tag("simulation")
    void updatesStayWithinTheirBoundsWhileMastersDie() {
        for (int seed = 0; seed < 16; seed++) {
            World zone = new World(seed);
            int surge = seed % 2;
            String which = "seed " + seed;
            zone.add(DaemonSet.class, "logs", spec(surge, 1 - surge));
            zone.settle();
            zone.invariant = () -> {
                assertThat(zone.livePods().size()).as(which).isLessThanOrEqualTo(3 + surge);
                assertThat(zone.livePods().stream()
                                .filter(StatusConditions::isReady)
                                .count())
                        .as(which)
                        .isGreaterThanOrEqualTo(2 + surge);
            };
            for (String image : List.of("v1", "bad", "v2")) {
                zone.api.edit(
                        DaemonSet.class,
                        "logs",
                        set -> World.setImage(set.getSpec().getTemplate(), image));
                zone.stir(zone.random.nextInt(100));
            }
            zone.settle();

            assertThat(zone.all(Pod.class))
                    .as(which)
                    .extracting(pod -> pod.getSpec().getNodeName() + World.image(pod))
                    .containsExactlyInAnyOrder("n1v2", "n2v2", "n3v2");
            assertThat(zone.get(DaemonSet.class, "logs").getStatus().getUpdatedNumberScheduled())
                    .as(which)
                    .isEqualTo(3);
        }
    }

    @Test
    void podsFollowNodesAndTheirTaintsAndStayThroughADrain() {
        world.add(DaemonSet.class, "logs", spec(0, 1));
        world.addNode("n4");
        world.drained.add("n3");
        world.settle();
        assertThat(nodes()).containsExactly("n1", "n2", "n3", "n4");

        taint("n1", "NoSchedule");
        taint("n2", "NoExecute");
        assertThat(nodes()).containsExactly("n1", "n3", "n4");
        assertThat(world.get(DaemonSet.class, "logs").getStatus().getDesiredNumberScheduled())
                .isEqualTo(2);
        assertThat(world.reasons()).contains(Reason.NODE_UNSUITABLE);
    }

    @Test
    void nodeThatIsKeptForAnotherProjectGetsNone() {
        world.api.edit(Node.class, "n2", node -> node.getMetadata().getLabels().put(Labels.NODE_PROJECT, "another"));
        world.add(DaemonSet.class, "logs", spec(0, 1));
        world.settle();

        assertThat(nodes()).containsExactly("n1", "n3");
    }
}
