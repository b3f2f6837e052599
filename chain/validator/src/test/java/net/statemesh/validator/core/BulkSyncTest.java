// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import net.statemesh.evm.type.Word;
import org.junit.jupiter.api.Test;

class BulkSyncTest {
    private static final EpochRecord EPOCH =
            new EpochRecord(1, 0, Word.ZERO, 0, new Progress(0, 0, 0, 0, 0, false), List.of());
    private static final Message.Standing AHEAD = new Message.Standing(2, 1, 10, Word.ZERO);

    private final BulkSync catchingUp = new BulkSync();

    @Test
    void peerIsGivenUpForSilenceAndNotForWorkOfThisNode() {
        assertThat(askedAt(0)).contains(1L);
        assertThat(askedAt(10)).isEmpty();
        // a part of blocks took ten seconds, and the next answer may be there by now
        assertThat(askedAt(10_000)).isEmpty();
        for (long now = 10_005; now < 11_900; now += 5) {
            assertThat(askedAt(now)).isEmpty();
        }
        assertThat(askedAt(11_945)).contains(2L);
    }

    /** Of a validator that signed twice this node has as many events as its peers, but others. */
    @Test
    void whoLacksSomethingOfAnEndedEpochInSpiteOfAllNumbersAsksForAll() {
        Map<Long, Integer> known = Map.of(7L, 3);
        assertThat(asked(known, 0)).isEqualTo(known);
        assertThat(catchingUp.goOn(1, new Message.StreamPart(1, List.of(), true), AHEAD, EPOCH, known))
                .isEmpty();
        assertThat(asked(known, 10)).isEmpty();
        assertThat(catchingUp.trouble(EPOCH)).isNull();
        catchingUp.goOn(1, new Message.StreamPart(1, List.of(), true), AHEAD, EPOCH, known);
        assertThat(catchingUp.trouble(EPOCH)).contains("epoch 1", "snapshot");
    }

    @Test
    void peersThatHaveNothingAreAskedInTurns() {
        for (long peer : new long[] {1, 2, 1, 2}) {
            assertThat(askedAt(0)).contains(peer);
            catchingUp.goOn(peer, new Message.StreamPart(1, List.of(), true), AHEAD, EPOCH, Map.of());
        }
    }

    /** As FuelLabs/fuel-core#1969. */
    @Test
    void peerThatAnswersForEverWithoutEndingTheEpochLosesItsTurn() {
        Message.StreamPart drop = new Message.StreamPart(1, List.of(EventFetcherTest.event(1, 100)), false);
        assertThat(askedAt(0)).contains(1L);
        long now = 0;
        Optional<Long> asked = Optional.empty();
        while (asked.isEmpty() && now < 60_000) {
            assertThat(catchingUp.goOn(1, drop, AHEAD, EPOCH, Map.of())).isPresent();
            now += 50;
            asked = askedAt(now);
        }
        assertThat(asked).contains(2L);
        assertThat(now).isEqualTo(10_000);
    }

    @Test
    void whoConnectsAgainAndAgainDoesNotGetAheadOfOthers() {
        List<Long> asked = new ArrayList<>();
        for (long newcomer = 2; newcomer < 8; newcomer++) {
            long peer = catchingUp
                    .next(Map.of(1L, AHEAD, newcomer, AHEAD), EPOCH, 0, Map.of(), OptionalLong.empty(), 0)
                    .orElseThrow()
                    .getKey();
            asked.add(peer);
            catchingUp.goOn(peer, new Message.StreamPart(1, List.of(), true), AHEAD, EPOCH, Map.of());
            catchingUp.left(newcomer);
        }
        assertThat(asked).containsOnly(1L);
    }

    private Map<Long, Integer> asked(Map<Long, Integer> known, long nowMillis) {
        Message question = catchingUp
                .next(Map.of(1L, AHEAD), EPOCH, 0, known, OptionalLong.empty(), nowMillis)
                .orElseThrow()
                .getValue();
        return ((Message.StreamRequest) question).known();
    }

    private Optional<Long> askedAt(long nowMillis) {
        return catchingUp
                .next(Map.of(1L, AHEAD, 2L, AHEAD), EPOCH, 0, Map.of(), OptionalLong.empty(), nowMillis)
                .map(Map.Entry::getKey);
    }
}
