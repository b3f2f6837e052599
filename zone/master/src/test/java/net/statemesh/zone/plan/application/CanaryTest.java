// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.Reason;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.Phase;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CanaryTest {
    private final Fixture zone = new Fixture(4);

    @BeforeEach
    void serveTheFirstRelease() {
        settle();
        deploy("shop:2", 10);
        settle();
    }

    private void deploy(String image, @Nullable Integer percent) {
        zone.spec(zone.application.getSpec().toBuilder()
                .containers(List.of(Fixture.WEB.withImage(image)))
                .canaryPercent(percent)
                .build());
    }

    private void settle() {
        for (int i = 0; i < 15; i++) {
            zone.step();
            zone.allReady();
            zone.now = zone.now.plusSeconds(ApplicationSpec.DEFAULT_DRAIN_SECONDS);
        }
    }

    private List<String> images() {
        return zone.live().stream()
                .map(pod -> pod.getSpec().getContainers().getFirst().getImage())
                .sorted()
                .toList();
    }

    @Test
    void runsBesideTheWholeReleaseBeforeForAsLongAsItsOwnerWants() {
        zone.now = zone.now.plus(Duration.ofDays(1));
        settle();

        assertThat(images()).containsExactly("shop:1", "shop:1", "shop:1", "shop:1", "shop:2");
        assertThat(zone.application.getStatus().phase()).isEqualTo(Phase.SERVING);
        assertThat(zone.application.getStatus().canaryPercent()).isEqualTo(10);
        assertThat(zone.application
                        .getStatus()
                        .condition(ConditionTypes.SERVING)
                        .orElseThrow()
                        .reason())
                .isEqualTo(Reason.CANARY);
    }

    @Test
    void largerShareMakesMoreReplicasAndNoRelease() {
        deploy("shop:2", 60);
        settle();

        assertThat(images()).filteredOn("shop:2"::equals).hasSize(3);
        assertThat(zone.releases).hasSize(2);
    }

    @Test
    void promotionAfterADayHasItsWholeTime() {
        zone.now = zone.now.plus(Duration.ofDays(1));
        deploy("shop:2", null);
        settle();

        assertThat(images()).containsExactly("shop:2", "shop:2", "shop:2", "shop:2");
        assertThat(zone.application.getStatus().canaryPercent()).isNull();
    }

    @Test
    void nextCanaryTakesThePlaceOfTheLast() {
        deploy("shop:3", 10);
        settle();

        assertThat(images()).containsExactly("shop:1", "shop:1", "shop:1", "shop:1", "shop:3");
    }

    @Test
    void canaryThatCrashesIsRolledBack() {
        zone.crashed(zone.pods.size() - 1, 1, "Error", "broken");
        zone.step();
        settle();

        assertThat(images()).containsExactly("shop:1", "shop:1", "shop:1", "shop:1");
        assertThat(zone.application.getStatus().canaryPercent()).isNull();
    }

    @Test
    void lostReplicaOfTheReleaseBeforeIsReplacedByItsLike() {
        zone.pods.removeFirst();
        settle();

        assertThat(images()).containsExactly("shop:1", "shop:1", "shop:1", "shop:1", "shop:2");
    }
}
