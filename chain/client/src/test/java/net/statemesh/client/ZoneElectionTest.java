// SPDX-License-Identifier: Apache-2.0
package net.statemesh.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import net.statemesh.contracts.Election;
import net.statemesh.contracts.Tower;
import net.statemesh.contracts.Tower.Judgement;
import net.statemesh.contracts.Tower.Verdict;
import net.statemesh.contracts.TowerClock;
import net.statemesh.contracts.TowerRules;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Slots of ten minutes, 24 of them in an epoch. The end of epoch 7, in slot 102, has judged those up to 100. */
class ZoneElectionTest {
    private static final TowerRules RULES =
            new TowerRules(600, 1, 12, 5_000, 5_000, 6, 50, 1_008, 1, Word.of(1_000_000_000_000_000_000L), Word.ONE);
    private static final Address SOMEBODY = new Address(0, 0, 1);

    private static ZoneElection inSlot(long slot) {
        return new ZoneElection(new Election(7, 50, 80), new TowerClock(slot, 7, 100, 24, false, Word.ONE), RULES);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            NONE            | 0  | 0  | 0  | 0 | 0 | NEW             | its first election is still to come
            CANDIDATE       | 90 | 24 | 24 | 0 | 7 | ELECTED         | height 90, 24 of 24 proofs in epoch 7
            CANDIDATE       | 70 | 24 | 24 | 0 | 6 | OUTRANKED       | height 70; other candidates won the election of epoch 7
            CANDIDATE       | 80 | 5  | 3  | 0 | 7 | ELECTED         | height 80, 5 of 24 proofs in epoch 7; an outage of the zone or the chain is excused
            TOO_FEW_PROOFS  | 12 | 12 | 12 | 0 | 0 | TOO_FEW_PROOFS  | 12 of 24 proofs in epoch 7; a candidate has 13
            BALANCE_TOO_LOW | 90 | 24 | 24 | 0 | 6 | BALANCE_TOO_LOW | its operator had less than 1 MESH at the end of epoch 7
            JAILED          | 90 | 23 | 12 | 6 | 6 | JAILED          | 23 of 24 proofs in epoch 7, 12 in a row where 13 are needed; free after 6 epochs in a row with 12 of 24
            JAILED          | 90 | 24 | 24 | 1 | 1 | JAILED          | 24 of 24 proofs in epoch 7; free after an epoch with 12 of 24
            """)
    void everyStandingHasItsNumbers(
            Verdict verdict,
            long height,
            int proofs,
            int run,
            int sentence,
            long electedAt,
            Standing.State state,
            String why) {
        Tower tower = new Tower(
                SOMEBODY,
                SOMEBODY,
                "z",
                "n",
                height,
                Word.ZERO,
                0,
                100,
                new Judgement(verdict, height, proofs, run, sentence),
                electedAt,
                Word.ZERO);

        assertThat(inSlot(102).standing(tower)).isEqualTo(new Standing(state, why));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "newcomer with 13 slots left, 111, 111, 111, 0, 0, 0",
        "newcomer with 12 slots left, 112, 112, 112, 0, 0, 1",
        "serves its last epoch,       110,   0, 110, 10, 1, 0",
        "serves the first of six,     110,   0, 110, 10, 6, 5",
        "has spoilt its last epoch,   122,   0,  90, 0, 1, 6",
        "is about to be jailed,       122,   0, 100, 0, 0, 6"
    })
    void nextChanceIsSoManyEpochsAfterTheRunningOne(
            String story, long slot, long registered, long last, long proofs, int sentence, int epochs) {
        Tower tower = new Tower(
                SOMEBODY,
                SOMEBODY,
                "z",
                "n",
                proofs,
                Word.ZERO,
                registered,
                last,
                new Judgement(Verdict.NONE, 0, 0, 0, sentence),
                0,
                Word.ZERO);
        Instant end = Instant.ofEpochSecond(126 * 600);
        ChainState chain = new ChainState(
                new ChainClient(""), 1, "", 1, Instant.ofEpochSecond(slot * 600), 8, end, Duration.ofHours(4));

        assertThat(inSlot(slot).nextChance(tower, chain))
                .as(story)
                .isEqualTo(new ZoneElection.Chance(8L + epochs, end.plus(Duration.ofHours(4L * epochs))));
    }

    @Test
    void epochsTooShortToBeJudgedAreNoChance() {
        Tower tower = new Tower(
                SOMEBODY,
                SOMEBODY,
                "z",
                "n",
                0,
                Word.ZERO,
                102,
                102,
                new Judgement(Verdict.NONE, 0, 0, 0, 0),
                0,
                Word.ZERO);
        Instant now = Instant.ofEpochSecond(102 * 600);
        Duration fourSlots = Duration.ofMinutes(40);
        ChainState chain = new ChainState(new ChainClient(""), 1, "", 1, now, 8, now.plus(fourSlots), fourSlots);

        assertThat(inSlot(102).nextChance(tower, chain).epoch()).isEqualTo(10);
    }
}
