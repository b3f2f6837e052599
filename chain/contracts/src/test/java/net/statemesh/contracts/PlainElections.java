// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.statemesh.contracts.Tower.Judgement;
import net.statemesh.contracts.Tower.Verdict;
import net.statemesh.evm.type.Word;

/** The rules of docs/chain/towers.md with sets, loops and a sort: nothing of the contract's bits, heap and steps. */
final class PlainElections {
    static final class Miner {
        final int number;
        final int id;
        final String zone;
        final int since;
        final NavigableSet<Integer> proven = new TreeSet<>();
        boolean isPoor;
        Judgement judgement = new Judgement(Verdict.NONE, 0, 0, 0, 0);

        Miner(int number, int id, String zone, int since) {
            this.number = number;
            this.id = id;
            this.zone = zone;
            this.since = since;
        }
    }

    final Map<Integer, Miner> miners = new TreeMap<>();
    int slot;
    int registrations;

    /** The slots of each zone's proofs, in the order of their arrival. */
    private final Map<String, List<Integer>> zoneProofs = new HashMap<>();

    private Map<String, Long> tallest = Map.of();
    private final TowerRules rules;
    private int judgedUntil;
    private List<Miner> elected = List.of();

    PlainElections(TowerRules rules) {
        this.rules = rules;
    }

    boolean prove(Miner miner) {
        for (int open = slot - rules.graceSlots(); open <= slot; open++) {
            if (open > miner.since && miner.proven.ceiling(open) == null) {
                zoneProofs.computeIfAbsent(miner.zone, _ -> new ArrayList<>()).add(open);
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
        elected = miners.values().stream()
                .filter(miner -> miner.judgement.verdict() == Verdict.CANDIDATE)
                .collect(Collectors.groupingBy(miner -> miner.zone))
                .values()
                .stream()
                .flatMap(candidates -> draw(candidates, randomness))
                .toList();
        tallest = miners.values().stream()
                .collect(Collectors.toMap(miner -> miner.zone, miner -> miner.judgement.height(), Math::max));
    }

    private Stream<Miner> draw(List<Miner> candidates, Word randomness) {
        List<Miner> bestFirst = candidates.stream()
                .sorted(Comparator.comparingDouble(miner -> -ticket(randomness, miner)))
                .toList();
        Stream<Miner> retained = bestFirst.stream().filter(this::isElected).limit(rules.maxNodes() - 1);
        return Stream.concat(retained, bestFirst.stream()).distinct().limit(rules.maxNodes());
    }

    boolean isElected(Miner miner) {
        return elected.contains(miner);
    }

    private Judgement judge(Miner miner, int first, int last) {
        int slots = last - first + 1;
        int proofs = miner.proven.subSet(first, true, last, true).size();
        IntPredicate isCredited = each -> miner.proven.contains(each) || isExcused(miner.zone, each, last);
        long credited = IntStream.rangeClosed(first, last).filter(isCredited).count();
        int sentence = miner.judgement.sentenceEpochs();
        if (sentence > 0 && proofs >= rules.proofsToServe(slots)) {
            sentence--;
        } else if (sentence > 0
                ? credited < rules.proofsToServe(slots)
                : miner.since < first && longestRun(isCredited, first, last) < rules.runToStayFree(slots)) {
            sentence = rules.sentenceEpochs();
        }
        long counted = miner.judgement.verdict() == Verdict.CANDIDATE ? credited : proofs;
        Verdict verdict = sentence > 0
                ? Verdict.JAILED
                : counted < rules.proofsToStand(slots)
                        ? Verdict.TOO_FEW_PROOFS
                        : miner.isPoor ? Verdict.BALANCE_TOO_LOW : Verdict.CANDIDATE;
        return new Judgement(
                verdict,
                miner.proven.headSet(last, true).size(),
                proofs,
                longestRun(miner.proven::contains, first, last),
                sentence);
    }

    private boolean isExcused(String zone, int slot, int last) {
        List<Integer> proven = zoneProofs.get(zone);
        return proven != null
                && IntStream.rangeClosed(slot - 1, Math.min(last, slot + 1))
                        .anyMatch(near -> near > proven.getFirst() && !proven.contains(near));
    }

    private static int longestRun(IntPredicate counts, int first, int last) {
        int longest = 0;
        int run = 0;
        for (int each = first; each <= last; each++) {
            run = counts.test(each) ? run + 1 : 0;
            longest = Math.max(longest, run);
        }
        return longest;
    }

    private double ticket(Word randomness, Miner miner) {
        double uniform = Abi.digest("(uint256,uint256)", randomness, miner.id)
                        .toBigInteger()
                        .doubleValue()
                / 0x1p256;
        long weight = miner.judgement.height() + tallest.getOrDefault(miner.zone, 0L) / 4;
        return (double) weight / -Math.log(uniform);
    }
}
