// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import net.statemesh.api.node.NodeSet;
import net.statemesh.api.node.Seat;
import net.statemesh.client.ZoneElection;
import net.statemesh.contracts.Election;
import net.statemesh.contracts.Tower;
import net.statemesh.contracts.TowerClock;
import net.statemesh.contracts.TowerRules;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChainNodeSetsTest {
    private static final ZoneElection ELECTION = new ZoneElection(
            new Election(3, 3, 30),
            new TowerClock(40, 3, 36, 12, false, Word.ONE),
            new TowerRules(5, 2, 6, 5_000, 5_000, 1, 100, 1_000, 1, Word.ONE, Word.ONE));

    private static Tower elected(int key, String zone, String node) {
        Address address = new Address(0, 0, key);
        return new Tower(
                address,
                address,
                zone,
                node,
                33,
                Word.ZERO,
                0,
                40,
                new Tower.Judgement(Tower.Verdict.CANDIDATE, 30, 12, 12, 0),
                3,
                Word.ZERO);
    }

    @Test
    void seatNeedsKeyNameAndZoneToAgree() {
        Tower honest = elected(0xa1, "eu-1", "honest");
        Tower abroad = elected(0xa2, "us-1", "abroad");
        Tower squatter = elected(0xa3, "eu-1", "keyless");
        Map<String, String> keys = Map.of(
                "honest",
                honest.nodeKey().toString().replace('a', 'A'),
                "thief",
                honest.nodeKey().toString(),
                "abroad",
                abroad.nodeKey().toString(),
                "keyless",
                "");

        Map<String, Seat> seats =
                ChainNodeSets.seats("eu-1", keys, List.of(honest, abroad, squatter), ELECTION, _ -> Optional.empty());

        assertThat(seats.remove("honest"))
                .isEqualTo(new Seat(Seat.State.ELECTED, 30, "height 30, 12 of 12 proofs in epoch 3"));
        assertThat(seats.values()).hasSize(3).allMatch(seat -> seat.state() == Seat.State.NO_TOWER);
    }

    @ParameterizedTest
    @CsvSource({
        "JAILED, 40, PT15H, ELECTED",
        "TOO_FEW_PROOFS, 40, PT1H, ELECTED",
        "JAILED, 40, PT16H, JAILED",
        "JAILED, 40, -PT1H, JAILED",
        "JAILED, 30, PT1H, ELECTED",
        "JAILED, 30, PT4H9S, ELECTED",
        "JAILED, 30, PT4H10S, JAILED",
        "CANDIDATE, 40, PT1H, NOT_ELECTED",
        "BALANCE_TOO_LOW, 40, PT1H, NOT_ELECTED"
    })
    void pauseExcusesTheTimeOffAndOneSentence(
            Tower.Verdict verdict, long lastSlot, Duration sincePause, Seat.State state) {
        Address key = new Address(0, 0, 1);
        Tower tower = new Tower(
                key,
                key,
                "eu-1",
                "a",
                33,
                Word.ZERO,
                0,
                lastSlot,
                new Tower.Judgement(verdict, 30, 2, 2, 1),
                2,
                Word.ZERO);

        Map<String, Seat> seats = ChainNodeSets.seats(
                "eu-1",
                Map.of("a", key.toString()),
                List.of(tower),
                ELECTION,
                each -> Optional.of(each)
                        .filter(_ -> ChainNodeSets.isExcused(each, ELECTION, sincePause, Duration.ofHours(4)))
                        .map(
                                new ExcusedDraw(ELECTION, NodeSet.NONE, List::of, new SplittableRandom(1))
                                        ::duringSentence));

        assertThat(seats.get("a").state()).isEqualTo(state);
    }
}
