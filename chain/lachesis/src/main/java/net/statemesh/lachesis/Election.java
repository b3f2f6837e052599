// SPDX-License-Identifier: Apache-2.0
package net.statemesh.lachesis;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The virtual election of one frame's atropos. No votes are sent: every node computes the same votes from the DAG.
 *
 * <p>Each root of a later frame votes, for every validator, on that validator's root in the frame being decided. A root
 * of the next frame votes yes if that root is its forkless cause. A root of any later frame takes the weighted majority
 * of the votes of its forkless causes in the preceding frame; a tie counts as yes. If one side has a quorum, the
 * validator is decided for good. Any two quorums overlap, so all nodes decide alike.
 *
 * <p>The atropos is the root of the first validator in canonical order that is decided yes, once all before it are
 * decided no. Contradictory votes yield {@link Result.Impossible}, which halts consensus.
 *
 * <p>A root must vote after its forkless causes. The class reuses scratch arrays and is not thread-safe.
 */
final class Election {
    private static final int UNDECIDED = -1;
    private static final int VOTED_DOWN = Dag.NONE;

    private final Validators validators;
    private final Frames frames;
    private final RootCauses causes;

    private int frame;
    /** Per validator: the accepted root's event number, {@code VOTED_DOWN} or {@code UNDECIDED}. */
    private final int[] decided;
    /**
     * The votes by round and root index. Each holds, per validator, the root's event number for yes, or
     * {@code VOTED_DOWN}.
     */
    private final List<List<int[]>> rounds = new ArrayList<>();

    private final int[] yesWeight;
    private final int[] candidate;
    private final int[] seenBy;
    private int voters;

    Election(Validators validators, Frames frames, RootCauses causes) {
        this.validators = validators;
        this.frames = frames;
        this.causes = causes;
        int count = validators.count();
        this.decided = new int[count];
        this.yesWeight = new int[count];
        this.candidate = new int[count];
        this.seenBy = new int[count];
        begin(1);
    }

    sealed interface Result {
        record Open() implements Result {}

        record Elected(int atropos) implements Result {}

        record Impossible(Halted.Proof proof) implements Result {}
    }

    private static final Result OPEN = new Result.Open();

    /** Discards all votes and starts the election of this frame. */
    void begin(int frameToDecide) {
        frame = frameToDecide;
        Arrays.fill(decided, UNDECIDED);
        rounds.clear();
    }

    int frame() {
        return frame;
    }

    /** Computes the vote of the root at this index in {@link Frames#roots}. */
    Result vote(int voterFrame, int index) {
        Result result = choose();
        int round = voterFrame - frame;
        if (!(result instanceof Result.Open) || round < 1) {
            return result;
        }
        int[] observed = causes.of(voterFrame, index);
        int[] vote = new int[decided.length];
        if (round == 1) {
            voteInFirstRound(observed, vote);
        } else {
            Halted.@Nullable Proof fault = voteInLaterRound(voterFrame, observed, vote);
            if (fault != null) {
                return new Result.Impossible(fault);
            }
        }
        store(round, index, vote);
        return choose();
    }

    private void voteInFirstRound(int[] observed, int[] vote) {
        for (int index : observed) {
            int root = frames.roots(frame).get(index);
            vote[frames.creatorOf(root)] = frames.eventOf(root);
        }
    }

    private Halted.@Nullable Proof voteInLaterRound(int voterFrame, int[] observed, int[] vote) {
        List<int[]> earlier = rounds.get(voterFrame - frame - 2);
        IntList roots = frames.roots(voterFrame - 1);
        Arrays.fill(yesWeight, 0);
        Arrays.fill(candidate, VOTED_DOWN);
        voters++;
        int weight = 0;
        for (int index : observed) {
            int voter = frames.creatorOf(roots.get(index));
            if (seenBy[voter] == voters) {
                return Halted.Proof.DOUBLE_VOTE;
            }
            seenBy[voter] = voters;
            weight += validators.weight(voter);
            count(earlier.get(index), validators.weight(voter), yesWeight, candidate);
        }
        if (weight < validators.quorum()) {
            return Halted.Proof.NO_QUORUM;
        }
        if (candidatesDiffer(earlier, observed)) {
            return Halted.Proof.TWO_CANDIDATES;
        }
        decide(weight, vote);
        return null;
    }

    private static void count(int[] vote, int weight, int[] yesWeight, int[] candidate) {
        for (int v = 0; v < vote.length; v++) {
            yesWeight[v] += vote[v] == VOTED_DOWN ? 0 : weight;
            candidate[v] = Math.max(candidate[v], vote[v]);
        }
    }

    private boolean candidatesDiffer(List<int[]> votes, int[] observed) {
        if (!frames.holdsForks(frame)) {
            return false;
        }
        for (int index : observed) {
            int[] vote = votes.get(index);
            for (int v = 0; v < vote.length; v++) {
                if (decided[v] == UNDECIDED && vote[v] != VOTED_DOWN && vote[v] != candidate[v]) {
                    return true;
                }
            }
        }
        return false;
    }

    private void decide(int weight, int[] vote) {
        for (int v = 0; v < vote.length; v++) {
            int noWeight = weight - yesWeight[v];
            vote[v] = yesWeight[v] >= noWeight ? candidate[v] : VOTED_DOWN;
            if (decided[v] == UNDECIDED && Math.max(yesWeight[v], noWeight) >= validators.quorum()) {
                decided[v] = vote[v];
            }
        }
    }

    private void store(int round, int index, int[] vote) {
        if (rounds.size() < round) {
            rounds.add(new ArrayList<>());
        }
        List<int[]> votes = rounds.get(round - 1);
        if (index < votes.size()) {
            votes.set(index, vote);
        } else {
            votes.add(vote);
        }
    }

    private Result choose() {
        for (int root : decided) {
            if (root == UNDECIDED) {
                return OPEN;
            }
            if (root != VOTED_DOWN) {
                return new Result.Elected(root);
            }
        }
        return new Result.Impossible(Halted.Proof.NO_ATROPOS);
    }
}
