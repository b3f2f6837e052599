// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import net.statemesh.api.Reason;
import net.statemesh.api.application.ApplicationSpecBuilder;
import net.statemesh.api.application.Domain;
import net.statemesh.api.application.Placement;
import net.statemesh.api.application.UpdateStrategy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RebalancingTest {
    /** The first node has two of the four replicas. */
    private final Fixture zone = new Fixture(4);

    @Test
    void replicaIsDrainedOnlyOnceItsReplacementIsReady() {
        Pod old = beginMove();
        assertThat(zone.step().actions()).isEmpty();

        zone.ready(4);

        assertThat(zone.step().actions()).singleElement().isInstanceOfSatisfying(Action.Drain.class, drain -> {
            assertThat(drain.uid()).isEqualTo(old.getMetadata().getUid());
            assertThat(drain.reason()).isEqualTo(Reason.REBALANCED);
        });
    }

    @Test
    void replacementThatDoesNotStartIsWithdrawnAndNotRetriedSoon() {
        Pod old = beginMove();

        zone.now = zone.now.plus(zone.step().recheckAfter());
        zone.step();

        assertThat(zone.live()).hasSize(4).contains(old);
        assertThat(candidate()).isEmpty();
        zone.now = zone.now.plus(Rebalancing.RETRY_DELAY);
        assertThat(candidate()).isPresent();
    }

    @Test
    void markOfAnotherPodMovesNothing() {
        serve();
        zone.pods.getFirst().getMetadata().setAnnotations(Rebalancing.mark(zone.pods.getLast(), zone.now));

        assertThat(zone.step().actions()).isEmpty();
    }

    @Test
    void applicationWithAnUnreadyReplicaStays() {
        serve();
        zone.running(1, zone.now);

        assertThat(candidate()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource
    void applicationThatAMoveCouldDisturbStays(UnaryOperator<ApplicationSpecBuilder> change) {
        zone.spec(change.apply(zone.application.getSpec().toBuilder()).build());
        serve();

        assertThat(candidate()).isEmpty();
    }

    static List<UnaryOperator<ApplicationSpecBuilder>> applicationThatAMoveCouldDisturbStays() {
        Placement.Spread operators = new Placement.Spread(Domain.OPERATOR, 1, Placement.Rule.REQUIRED);
        return List.of(
                spec -> spec.drainSeconds(0),
                spec -> spec.entrypoints(List.of()),
                spec -> spec.updateStrategy(UpdateStrategy.SIMULTANEOUS),
                spec -> spec.placement(new Placement(List.of(operators), List.of(), List.of(), null)));
    }

    private Pod beginMove() {
        serve();
        Pod old = candidate().orElseThrow();
        assertThat(old.getSpec().getNodeName()).isEqualTo("node-1");
        old.getMetadata().setAnnotations(Rebalancing.mark(old, zone.now));
        assertThat(zone.step().actions()).singleElement().isInstanceOf(Action.Create.class);
        return old;
    }

    private void serve() {
        zone.step();
        zone.allReady();
        zone.step();
    }

    private Optional<Pod> candidate() {
        return Rebalancing.candidate(zone.application, zone.pods, zone.now);
    }
}
