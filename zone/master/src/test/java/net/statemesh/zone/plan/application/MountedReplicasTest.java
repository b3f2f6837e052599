// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.Reason;
import net.statemesh.api.application.Mounts;
import net.statemesh.api.node.NodeLife;
import org.junit.jupiter.api.Test;

class MountedReplicasTest {
    private final Fixture zone = new Fixture(1);

    MountedReplicasTest() {
        mount("1Gi", "fixed", "live");
        zone.step();
        zone.allReady();
        zone.step();
    }

    private void mount(String size, String fixed, String live) {
        zone.spec(zone.application.getSpec().toBuilder()
                .volumes(List.of(new Mounts.Volume("data", "/data", new Quantity(size), null, false)))
                .files(List.of(
                        new Mounts.File("/etc/a", fixed, null, null, false),
                        new Mounts.File("/live/b", live, null, null, true)))
                .build());
    }

    private void assertEndsBeforeTheNextComes(String reason) {
        assertThat(zone.plan().actions())
                .singleElement()
                .isInstanceOfSatisfying(
                        Action.End.class, end -> assertThat(end.reason()).isEqualTo(reason));
        zone.pods.getFirst().getMetadata().setDeletionTimestamp(zone.now.toString());
        assertThat(zone.step().actions()).isEmpty();
        zone.pods.clear();
        assertThat(zone.step().actions()).singleElement().isInstanceOf(Action.Create.class);
    }

    @Test
    void growthAndALiveFileTouchNoReplica() {
        mount("2Gi", "fixed", "changed");

        assertThat(zone.step().actions()).isEmpty();
    }

    @Test
    void updateWaitsUntilTheOldReplicaIsGone() {
        mount("1Gi", "changed", "live");

        assertEndsBeforeTheNextComes(Reason.NEW_REVISION);
    }

    @Test
    void drainWaitsUntilTheOldReplicaIsGone() {
        zone.drainedBy = _ -> Optional.of("admin");

        assertEndsBeforeTheNextComes(Reason.NODE_DRAINED);
    }

    @Test
    void deadNodeIsNotWaitedFor() {
        zone.nodes = _ -> NodeLife.DEAD;

        assertThat(zone.step().actions()).hasExactlyElementsOfTypes(Action.End.class, Action.Create.class);
    }

    @Test
    void fileOfAnEarlierReleaseStaysForAsLongAsAReplicaShowsIt() {
        Map<String, String> earlier = new MountBlueprint(zone.application, "x7k2p")
                .files(Map.of(), List.of())
                .getBinaryData();
        mount("1Gi", "changed", "changed too");
        MountBlueprint next = new MountBlueprint(zone.application, "x7k2p");

        assertThat(next.files(earlier, zone.pods).getBinaryData()).hasSize(3);
        assertThat(next.files(earlier, List.of()).getBinaryData()).hasSize(2);
    }
}
