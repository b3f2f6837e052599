// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.drain;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.NodeConditionBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import net.statemesh.api.node.NodePause;
import net.statemesh.api.node.OperatorSettings;
import net.statemesh.api.node.Seat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PauseControllerTest {
    private final Map<String, NodeCondition> conditions = new HashMap<>();

    private static Instant day(int number) {
        return Instant.EPOCH.plus(Duration.ofDays(number));
    }

    private Node settle(boolean wantsPause, Seat.State state, int day) {
        Node node = new NodeBuilder()
                .withNewStatus()
                .addAllToConditions(conditions.values())
                .endStatus()
                .build();
        return PauseController.next(node, wantsPause, new Seat(state, 1, ""), day(day))
                .map(mark -> {
                    conditions.put(
                            mark.type(),
                            new NodeConditionBuilder()
                                    .withType(mark.type())
                                    .withStatus(mark.status())
                                    .withLastTransitionTime(day(day).toString())
                                    .build());
                    return settle(wantsPause, state, day);
                })
                .orElse(node);
    }

    @Test
    void onePauseInAWeekIsExcused() {
        assertThat(NodePause.excusedSince(settle(true, Seat.State.ELECTED, 0))).contains(day(0));
        settle(false, Seat.State.ELECTED, 1);
        assertThat(NodePause.excusedSince(settle(true, Seat.State.ELECTED, 6))).contains(day(0));
        settle(false, Seat.State.ELECTED, 6);
        assertThat(NodePause.excusedSince(settle(true, Seat.State.ELECTED, 7))).contains(day(7));
    }

    @Test
    void jailedNodeIsPausedButNotExcused() {
        Node node = settle(true, Seat.State.JAILED, 0);
        assertThat(NodePause.isPaused(node)).isTrue();
        assertThat(NodePause.excusedSince(node)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"1970-01-01T00:00:00Z", "1970-01-01T05:00:00Z", "+999999999-01-01T00:00:00Z", "soon"})
    void expiredOrOverlongRequestIsIgnored(String end) {
        assertThat(new OperatorSettings(Map.of("paused-until", end)).pauseLeft(day(0)))
                .isEmpty();
    }

    @Test
    void deletedLeaseNeitherBeginsNorEndsAPause() {
        OperatorSettings deleted = OperatorSettings.NONE.unconfirmed();
        assertThat(PauseController.wantsPause(settle(false, Seat.State.ELECTED, 0), deleted, day(0)))
                .isFalse();

        Node paused = settle(true, Seat.State.ELECTED, 0);
        assertThat(PauseController.wantsPause(paused, deleted, day(0))).isTrue();
        assertThat(PauseController.wantsPause(paused, OperatorSettings.NONE, day(0)))
                .isFalse();
    }
}
