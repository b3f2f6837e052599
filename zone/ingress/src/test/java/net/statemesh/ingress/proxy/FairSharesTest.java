// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

class FairSharesTest {
    private final Deque<Runnable> turns = new ArrayDeque<>();
    private final FairShares shares = new FairShares(turns::add);
    private final List<String> begun = new ArrayList<>();

    private void request(String owner, int count) {
        for (int i = 0; i < count; i++) {
            if (shares.mayBegin(owner, 0)) {
                begun.add(owner);
            } else {
                shares.await(owner, () -> begun.add(owner));
            }
        }
    }

    @Test
    void applicationThatIsAloneNeverWaits() {
        request("only", 1000);

        assertThat(begun).hasSize(1000);
        assertThat(turns).isEmpty();
    }

    @Test
    void backlogKeepsTurnsShortBesideAQuietNeighbourAndKeepsUpWithABusyOne() {
        request("neighbour", 1);
        request("flooded", 1000);
        begun.clear();
        turns.remove().run();
        assertThat(begun).hasSize(FairShares.MIN_REQUESTS_PER_TURN);

        request("neighbour", FairShares.REQUESTS_PER_TURN);
        begun.clear();
        turns.remove().run();
        assertThat(begun).hasSize(FairShares.REQUESTS_PER_TURN).containsOnly("flooded");
    }

    @Test
    void neighbourOfAFloodBeginsAtOnceAndNothingIsLost() {
        request("neighbour", 1);
        request("flooded", 1000);
        request("neighbour", 1);
        assertThat(begun).hasSize(2 + FairShares.REQUESTS_PER_TURN).endsWith("neighbour");

        while (!turns.isEmpty()) {
            int before = begun.size();
            turns.remove().run();
            assertThat(begun.size() - before).isLessThanOrEqualTo(FairShares.REQUESTS_PER_TURN);
        }
        assertThat(begun).hasSize(1002);
    }
}
