// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.lachesis.Event;
import net.statemesh.lachesis.EventId;
import net.statemesh.validator.event.SignedEvent;
import org.junit.jupiter.api.Test;

class EventFetcherTest {
    private static final EventId MISSING = new EventId(1, 2, 3, 4);

    /** One whose parent is {@link #MISSING}. */
    static SignedEvent event(int number, int bytes) {
        Event event = new Event(new EventId(1, 2, 5, number), 1, number, 1, number, List.of(MISSING), 1);
        return new SignedEvent(event, Word.ZERO, 0, List.of(), Address.ZERO, Bytes.wrap(new byte[bytes]));
    }

    @Test
    void eventsWithoutParentsTakeBoundedMemoryAndTheOldestGo() {
        EventFetcher exchange = new EventFetcher();
        int bytes = (int) (EventFetcher.MAX_WAITING_BYTES / 16);
        for (int round = 0; round < 2; round++) {
            for (int number = 1; number <= 20; number++) {
                exchange.await(event(number, bytes), List.of(MISSING), 1, 0);
            }
            assertThat(exchange.release(MISSING))
                    .extracting(each -> each.event().seq())
                    .hasSize(16)
                    .allMatch(number -> number > 4);
        }
    }

    /** Two halves of a network that were cut off from each other stayed so: each asked its own half only. */
    @Test
    void everyPeerIsAskedForWhatIsMissing() {
        EventFetcher exchange = new EventFetcher();
        exchange.want(MISSING, 2, 0);
        List<Long> asked = new ArrayList<>();
        for (long now = 0; now < 7_000; now += 700) {
            exchange.questions(List.of(1L, 2L, 3L, 4L), now).forEach((peer, ids) -> {
                assertThat(ids).containsExactly(MISSING);
                asked.add(peer);
            });
        }
        assertThat(asked).containsExactly(2L, 3L, 4L, 1L, 2L, 3L, 4L, 1L, 2L, 3L);
    }
}
