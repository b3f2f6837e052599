// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import net.statemesh.contracts.Tower.Judgement;
import net.statemesh.contracts.Tower.Verdict;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.type.Word;

/** The rules of docs/chain/towers.md with sets, loops and a sort: nothing of the contract's bits, heap and steps. */
final class PlainElections {
    static final class Miner {
        final int number;
        final String zone;
        final int since;
        final NavigableSet<Integer> proven = new TreeSet<>();
        boolean isPoor;
        Judgement judgement = new Judgement(Verdict.NONE, 0, 0, 0, 0);

        Miner(int number, String zone, int since) {
            this.number = number;
            this.zone = zone;
            this.since = since;
        }
    }

    final Map<Integer, Miner> miners = new TreeMap<>();
    int slot;
    private final TowerRules rules;
    private int judgedUntil;
    private List<Miner> elected = List.of();

    PlainElections(TowerRules rules) {
        this.rules = rules;
    }

    boolean prove(Miner miner) {
        for (int open = slot - rules.graceSlots(); open <= slot; open++) {
            if (open > miner.since && miner.proven.ceiling(open) == null) {
                return miner.proven.add(open);
            }
        }
        return false;
    }

    void endEpoch(Word randomness) {
        int first = judgedUntil + 1;
        int last = slot - rules.graceSlots() - 1;
        if (last - first + 1 < rules.minEpochSlots()) {
            return;
        }
        judgedUntil = last;
        miners.values().stream()
                .filter(miner -> miner.since < last)
                .forEach(miner -> miner.judgement = judge(miner, first, last));
        Comparator<Miner> worstFirst = Comparator.<Miner>comparingLong(miner -> miner.judgement.height())
                .thenComparing(miner -> lot(randomness, miner));
        elected = miners.values().stream()
                .filter(miner -> miner.judgement.verdict() == Verdict.CANDIDATE)
                .collect(Collectors.groupingBy(miner -> miner.zone))
                .values()
                .stream()
                .flatMap(candidates ->
                        candidates.stream().sorted(worstFirst.reversed()).limit(rules.maxNodes()))
                .toList();
    }

    boolean isElected(Miner miner) {
        return elected.contains(miner);
    }

    private Judgement judge(Miner miner, int first, int last) {
        int slots = last - first + 1;
        int proofs = miner.proven.subSet(first, true, last, true).size();
        int longest = 0;
        int run = 0;
        for (int each = first; each <= last; each++) {
            run = miner.proven.contains(each) ? run + 1 : 0;
            longest = Math.max(longest, run);
        }
        int sentence = miner.judgement.sentenceEpochs();
        if (sentence > 0) {
            sentence = proofs >= rules.proofsToServe(slots) ? sentence - 1 : rules.sentenceEpochs();
        } else if (miner.since < first && longest < rules.runToStayFree(slots)) {
            sentence = rules.sentenceEpochs();
        }
        Verdict verdict = sentence > 0
                ? Verdict.JAILED
                : proofs < rules.proofsToStand(slots)
                        ? Verdict.TOO_FEW_PROOFS
                        : miner.isPoor ? Verdict.BALANCE_TOO_LOW : Verdict.CANDIDATE;
        return new Judgement(verdict, miner.proven.headSet(last, true).size(), proofs, longest, sentence);
    }

    private static BigInteger lot(Word randomness, Miner miner) {
        return Keccak256.hash(ByteBuffer.allocate(64)
                        .put(randomness.toBytes())
                        .put(TowerWorld.operator(miner.number).toWord().toBytes())
                        .array())
                .toBigInteger();
    }
}
