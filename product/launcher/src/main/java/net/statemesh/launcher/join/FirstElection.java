// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.time.Instant;
import net.statemesh.client.ChainState;
import net.statemesh.contracts.TowerClock;
import net.statemesh.contracts.TowerRules;

/** The earliest election in which a tower can stand. Pure. */
record FirstElection(long epoch, Instant time) {
    /** For a tower that has, or will have, a proof for every slot after {@code baseSlot}. */
    static FirstElection of(long baseSlot, TowerClock clock, TowerRules rules, ChainState chain) {
        long judgedSlot = clock.judgedSlot();
        FirstElection election = new FirstElection(chain.epoch(), chain.epochEnd());
        // ends at the latest with the first judgement that the tower has seen whole
        while (true) {
            long slotsAhead = election.time.getEpochSecond() / rules.slotSeconds()
                    - chain.time().getEpochSecond() / rules.slotSeconds();
            long lastSlot = clock.slot() + slotsAhead - rules.graceSlots() - 1;
            int slots = Math.toIntExact(lastSlot - judgedSlot);
            if (slots >= rules.minEpochSlots()) {
                if (baseSlot <= judgedSlot || lastSlot - baseSlot >= rules.proofsToStand(slots)) {
                    return election;
                }
                judgedSlot = lastSlot;
            }
            election = new FirstElection(election.epoch + 1, election.time.plus(chain.epochLength()));
        }
    }
}
