// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Estimates the result of a zone's next election by repeating the draw of {@code Lottery.sol}, which has no closed form. The seed is fixed, so
 * the same candidates always give the same estimate.
 */
public final class ElectionOdds {
    private static final int CHURN_QUOTIENT = 10;
    private static final int BASE_WEIGHT_QUOTIENT = 4;

    /** The standard error is then about one percentage point at most. */
    private static final int DRAWS = 2_000;

    private ElectionOdds() {}

    /** A tower in the draw. An incumbent is a member of the current node set. */
    public record Candidate(long height, boolean isIncumbent) {}

    /**
     * The probability of each candidate, in their order.
     *
     * @param tallestHeight of the zone's towers at the previous election
     */
    public static List<Double> of(List<Candidate> candidates, long tallestHeight, int places) {
        int count = candidates.size();
        if (count <= places) {
            return candidates.stream().map(_ -> 1.0).toList();
        }
        SplittableRandom random = new SplittableRandom(0);
        int[] wins = new int[count];
        for (int draw = 0; draw < DRAWS; draw++) {
            draw(candidates, tallestHeight, places, random).stream().forEach(index -> wins[index]++);
        }
        return IntStream.of(wins).mapToObj(won -> (double) won / DRAWS).toList();
    }

    /** Returns the indexes of the winners of one draw. */
    public static BitSet draw(List<Candidate> candidates, long tallestHeight, int places, SplittableRandom random) {
        long baseWeight = tallestHeight / BASE_WEIGHT_QUOTIENT;
        long incumbents = candidates.stream().filter(Candidate::isIncumbent).count();
        long maxNewcomers = Math.max(places - incumbents, Math.max(1, places / CHURN_QUOTIENT));
        long[] order = new long[candidates.size()];
        for (int i = 0; i < order.length; i++) {
            // Positive floats sort like their bits, so the best ticket comes first.
            float inverseTicket = (float) (random.nextExponential()
                    / (double) Math.max(1, candidates.get(i).height() + baseWeight));
            order[i] = ((long) Float.floatToIntBits(inverseTicket) << Integer.SIZE) | i;
        }
        Arrays.sort(order);
        BitSet winners = new BitSet(order.length);
        int newcomers = 0;
        int elected = 0;
        for (int rank = 0; rank < order.length && elected < places; rank++) {
            int index = (int) order[rank];
            if (candidates.get(index).isIncumbent() || newcomers++ < maxNewcomers) {
                winners.set(index);
                elected++;
            }
        }
        return winners;
    }
}
