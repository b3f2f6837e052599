// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WantedReplicasTest {
    private static final ApplicationSpec FIXED =
            ApplicationSpec.of(ContainerSpec.of("web", "web:1")).replicas(3).build();

    private static int wanted(ApplicationSpec spec, Autoscaled decided) {
        Application application = new Application();
        application.getMetadata().setGeneration(7L);
        application.setSpec(spec);
        application.setStatus(ApplicationStatus.NONE.withAutoscaled(decided));
        return application.wantedReplicas();
    }

    private static ApplicationSpecBuilder between(int least, int most) {
        return FIXED.toBuilder().autoscaling(new Autoscaling(least, most, 10, null, null, null, null));
    }

    @Test
    void withoutAutoscalingTheSpecCountsWhateverWasDecided() {
        assertThat(wanted(FIXED, new Autoscaled(9, 7L, null, null))).isEqualTo(3);
    }

    @Test
    void specGivesTheFirstCountOnly() {
        assertThat(wanted(between(1, 10).build(), null)).isEqualTo(3);
        assertThat(wanted(between(0, 10).replicas(0).build(), null)).isEqualTo(1);
        assertThat(wanted(between(1, 10).build(), new Autoscaled(9, 2L, null, null)))
                .isEqualTo(9);
    }

    @Test
    void boundsHoldWithoutTheAutoscaler() {
        assertThat(wanted(between(1, 4).build(), new Autoscaled(9, 7L, null, null)))
                .isEqualTo(4);
        assertThat(wanted(between(2, 4).build(), new Autoscaled(0, 7L, null, null)))
                .isEqualTo(2);
    }

    @Test
    void changedSpecWakesUnlessItStops() {
        assertThat(wanted(between(0, 4).build(), new Autoscaled(0, 7L, null, null)))
                .isZero();
        assertThat(wanted(between(0, 4).build(), new Autoscaled(0, 6L, null, null)))
                .isEqualTo(1);
        assertThat(wanted(between(2, 4).stopped(true).build(), new Autoscaled(3, 6L, null, null)))
                .isZero();
    }
}
