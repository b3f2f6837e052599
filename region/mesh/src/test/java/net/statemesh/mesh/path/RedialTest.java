// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.path;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import net.statemesh.mesh.membership.Endpoint;
import org.junit.jupiter.api.Test;

class RedialTest {
    private static final Endpoint LOCAL = Endpoint.parse("192.168.1.2:21820");
    private static final Endpoint PUBLIC = Endpoint.parse("192.0.2.1:21820");
    private static final List<Endpoint> BOTH = List.of(LOCAL, PUBLIC);

    private final Redial redial = new Redial(false);

    @Test
    void sessionThatReceivesIsLeftAlone() {
        for (int second = 1; second < 100; second++) {
            assertThat(redial.poll(LOCAL, second, List.of(PUBLIC), 250)).isEmpty();
        }
    }

    @Test
    void silentSessionRestartsInPlaceAndThenTriesEachCandidateLessOften() {
        redial.poll(LOCAL, 100, BOTH, 250);
        assertThat(silence(600, BOTH)).startsWith(LOCAL, PUBLIC, LOCAL).hasSizeBetween(30, 60);
    }

    @Test
    void newEndpointIsTriedFirst() {
        redial.poll(LOCAL, 100, List.of(LOCAL), 250);
        assertThat(silence(3, List.of(PUBLIC))).containsExactly(PUBLIC);
    }

    @Test
    void twoEndsDoNotRetryTogether() {
        assertThat(redial.poll(LOCAL, 0, BOTH, 250)).isPresent();
        assertThat(new Redial(true).poll(LOCAL, 0, BOTH, 250)).isEmpty();
    }

    private List<Endpoint> silence(int seconds, List<Endpoint> candidates) {
        List<Endpoint> tried = new ArrayList<>();
        for (int second = 0; second < seconds; second++) {
            redial.poll(tried.isEmpty() ? LOCAL : tried.getLast(), tried.isEmpty() ? 100 : 0, candidates, 250)
                    .ifPresent(tried::add);
        }
        return tried;
    }
}
