// SPDX-License-Identifier: Apache-2.0
package net.statemesh.client;

import java.time.Duration;
import java.time.Instant;
import net.statemesh.client.Standing.State;
import net.statemesh.contracts.Election;
import net.statemesh.contracts.Tower;
import net.statemesh.contracts.TowerClock;
import net.statemesh.contracts.TowerRules;
import net.statemesh.contracts.TowerViews;

/** A zone's latest election, with all that explains it. */
public record ZoneElection(Election election, TowerClock clock, TowerRules rules) {
    public static ZoneElection of(TowerViews towers, String zone) {
        return new ZoneElection(towers.electionOf(zone), towers.clock(), towers.rules());
    }

    /** Whether some towers of the zone may have a newer verdict than its node set. */
    public boolean isUnderWay() {
        return clock.isJudging() && election.epoch() < clock.epoch();
    }

    public long slotsSinceProof(Tower tower) {
        return clock.slot() - tower.lastSlot();
    }

    /** Whether the slot after its latest proof is lost for good. */
    public boolean missesSlots(Tower tower) {
        return slotsSinceProof(tower) > rules.graceSlots() + 1;
    }

    /** Why a tower of the zone is elected, or why not. */
    public Standing standing(Tower tower) {
        Tower.Judgement found = tower.judgement();
        int slots = clock.judgedSlots();
        String proofs = found.proofs() + " of " + slots + " proofs in epoch " + clock.epoch();
        return switch (found.verdict()) {
            case NONE -> new Standing(State.NEW, "its first election is still to come");
            case CANDIDATE ->
                election.hasElected(tower)
                        ? new Standing(State.ELECTED, "height " + found.height() + ", " + proofs)
                        : new Standing(State.OUTRANKED, outranked(found.height()));
            case TOO_FEW_PROOFS ->
                new Standing(State.TOO_FEW_PROOFS, proofs + "; a candidate has " + rules.proofsToStand(slots));
            case BALANCE_TOO_LOW ->
                new Standing(
                        State.BALANCE_TOO_LOW,
                        "its operator had less than "
                                + Amounts.text(rules.minBalanceWei().toBigInteger()) + " at the end of epoch "
                                + clock.epoch());
            case JAILED -> new Standing(State.JAILED, proofs + jailed(found, slots));
        };
    }

    private String outranked(long height) {
        if (isUnderWay()) {
            return "height " + height + "; the election of epoch " + clock.epoch() + " is under way";
        }
        return "height " + height + "; the last of " + rules.maxNodes() + " seats went to height "
                + election.lowestHeight() + (height == election.lowestHeight() ? ", by lot" : "");
    }

    private String jailed(Tower.Judgement found, int slots) {
        int needed = rules.runToStayFree(slots);
        int epochs = found.sentenceEpochs();
        return (found.run() < needed ? ", " + found.run() + " in a row where " + needed + " are needed" : "")
                + "; free after " + (epochs == 1 ? "an epoch" : epochs + " epochs in a row") + " with "
                + rules.proofsToServe(slots) + " of " + slots;
    }

    /** When a tower that misses no proof from now on is next judged with a chance to be elected, if no epoch ends early. */
    public Instant nextChance(Tower tower, ChainState chain) {
        long slotsLeft =
                Math.max(0, Duration.between(chain.time(), chain.epochEnd()).toSeconds()) / rules.slotSeconds();
        long last = clock.slot() + slotsLeft - rules.graceSlots() - 1;
        int slots = (int) Math.max(1, last - clock.judgedSlot());
        long open = last - Math.max(tower.lastSlot(), clock.slot() - rules.graceSlots() - 1);
        long proofs = tower.height() - tower.judgement().height() + open;
        int sentence = tower.judgement().sentenceEpochs();
        boolean counts = slots >= rules.minEpochSlots() && proofs >= rules.proofsToStand(slots);
        boolean isFreeNewcomer = sentence == 0 && tower.registeredSlot() > clock.judgedSlot();
        int later = counts ? Math.max(0, sentence - 1) : isFreeNewcomer ? 1 : rules.sentenceEpochs();
        return chain.epochEnd().plus(chain.epochLength().multipliedBy(later));
    }
}
