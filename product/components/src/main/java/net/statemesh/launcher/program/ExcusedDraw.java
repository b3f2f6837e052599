// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import net.statemesh.api.node.NodeSet;
import net.statemesh.api.node.Seat;
import net.statemesh.client.Standing;
import net.statemesh.client.ZoneElection;
import net.statemesh.contracts.ElectionOdds;
import net.statemesh.contracts.ElectionOdds.Candidate;
import net.statemesh.contracts.Tower;
import org.jspecify.annotations.Nullable;

/**
 * Repeats one election for the towers with an excused pause, with the odds that they would have had without it.
 *
 * <p>A guaranteed place would let operators pause to avoid the draw.
 */
final class ExcusedDraw {
    /** A tower that wins this many draws in a row from outside the node set gains nothing from being a member. */
    private static final int MAX_DRAWS = 100;

    private static final Standing WON =
            new Standing(Standing.State.ELECTED, "the zone excuses the proofs that it missed in a maintenance pause");
    private static final Standing LOST = new Standing(
            Standing.State.OUTRANKED, "its maintenance pause is excused, but other candidates won the zone's draw");

    private final ZoneElection election;
    private final NodeSet previous;
    private final Supplier<List<Tower>> readTowers;
    private final SplittableRandom random;
    private @Nullable List<Tower> towers;

    ExcusedDraw(ZoneElection election, NodeSet previous, Supplier<List<Tower>> readTowers, SplittableRandom random) {
        this.election = election;
        this.previous = previous;
        this.readTowers = readTowers;
        this.random = random;
    }

    Standing duringSentence(Tower tower) {
        if (election.election().elected() < election.rules().maxNodes()) {
            return WON;
        }
        boolean isElected = isDrawn() ? wasElected(tower) : wins(tower, wasElected(tower), random.nextLong());
        return isElected ? WON : LOST;
    }

    /** Returns empty if the chain's verdict applies. The chain takes a tower that only the zone had elected for a newcomer. */
    Optional<Standing> afterSentence(Tower tower) {
        boolean keepsPlace = tower.judgement().verdict() == Tower.Verdict.CANDIDATE
                && wasElected(tower)
                && tower.electedAt() < previous.epoch()
                && (isDrawn() || lostOnlyAsNewcomer(tower));
        return keepsPlace ? Optional.of(WON) : Optional.empty();
    }

    /** The stored node set keeps the result, so that neither a later poll nor a new leader draws again. */
    private boolean isDrawn() {
        return previous.epoch() >= election.election().epoch();
    }

    private boolean wasElected(Tower tower) {
        return previous.seatOf(tower.node()).state() == Seat.State.ELECTED;
    }

    /** Uses tickets with which a newcomer loses, as on the chain. An independent draw would be a second chance. */
    private boolean lostOnlyAsNewcomer(Tower tower) {
        for (int draw = 0; draw < MAX_DRAWS; draw++) {
            long seed = random.nextLong();
            if (!wins(tower, false, seed)) {
                return wins(tower, true, seed);
            }
        }
        return false;
    }

    private boolean wins(Tower tower, boolean isIncumbent, long seed) {
        if (towers == null) {
            towers = readTowers.get();
        }
        List<Candidate> candidates = new ArrayList<>();
        long tallest = 0;
        for (Tower other : towers) {
            tallest = Math.max(tallest, other.judgement().height());
            if (other.judgement().verdict() == Tower.Verdict.CANDIDATE
                    && !other.operator().equals(tower.operator())) {
                candidates.add(new Candidate(
                        other.judgement().height(), election.election().hasElected(other)));
            }
        }
        int places = election.rules().maxNodes();
        int[] members = IntStream.range(0, candidates.size())
                .filter(index -> candidates.get(index).isIncumbent())
                .toArray();
        if (isIncumbent && members.length == places) {
            // Without the pause, one member would not have got this tower's place.
            int successor = members[random.nextInt(places)];
            candidates.set(successor, new Candidate(candidates.get(successor).height(), false));
        }
        candidates.addFirst(new Candidate(tower.judgement().height(), isIncumbent));
        return ElectionOdds.draw(candidates, tallest, places, new SplittableRandom(seed))
                .get(0);
    }
}
