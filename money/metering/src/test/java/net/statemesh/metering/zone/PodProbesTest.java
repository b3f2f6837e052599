// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.zone;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.api.node.PodResponses;
import net.statemesh.api.price.Prices;
import net.statemesh.api.price.Reservation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PodProbesTest {
    private static final Map<String, MeteredNode> NODES =
            Map.of("node-1", new MeteredNode("key", "", true, Prices.NONE, "", "10.0.1.0/24"));

    private final Set<String> responding = new HashSet<>();
    private final PodProbes probes = new PodProbes(responding::contains);

    @Test
    void podIsChargedFromItsFirstResponseUntilItMissesThreeProbes() {
        assertThat(isCharged(100, "10.0.1.7", true)).isFalse();
        responding.add("10.0.1.7");
        assertThat(isCharged(105, "10.0.1.7", true)).isTrue();
        responding.clear();

        assertThat(Stream.of(164, 165, 170, 174, 175).map(now -> isCharged(now, "10.0.1.7", true)))
                .containsExactly(true, true, true, true, false);
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.2.7", "10.0.1.0/25", "example.test", ""})
    void addressOutsideTheNodesRangeDoesNotCount(String address) {
        responding.add(address);

        assertThat(isCharged(100, address, true)).isFalse();
    }

    @Test
    void podThatCouldDropProbesIsCharged() {
        assertThat(isCharged(100, "10.0.1.7", true)).isFalse();
        assertThat(isCharged(101, "10.0.1.7", false)).isTrue();
    }

    @Test
    void onlyRecentMissesOfWitnessesCountAgainstTheNode() {
        isCharged(100, "10.0.1.7", true);
        assertThat(probes.responses("node-1", 101)).isEqualTo(new PodResponses(0, 1, 0));
        assertThat(probes.responses("node-1", 120)).isEqualTo(PodResponses.NONE);

        isCharged(121, "10.0.1.7", false);
        assertThat(probes.responses("node-1", 121)).isEqualTo(PodResponses.NONE);

        responding.add("10.0.1.7");
        isCharged(130, "10.0.1.7", true);
        assertThat(probes.responses("node-1", 130))
                .extracting(PodResponses::responding, PodResponses::silent)
                .containsExactly(1, 0);
    }

    private boolean isCharged(long now, String address, boolean isProbed) {
        Billable pod = new Billable("uid", "shop", "web", "web-0", "node-1", Reservation.NONE, 0, Long.MAX_VALUE);
        return probes.check(now, List.of(new ReportedPod(pod, address, isProbed, isProbed)), NODES)
                .anyMatch(each -> each.deadline() > now);
    }
}
