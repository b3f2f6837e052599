// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import net.statemesh.contracts.StakingCalls;
import net.statemesh.contracts.SystemContracts;
import net.statemesh.ledger.Ledger;
import net.statemesh.ledger.block.Header;
import net.statemesh.ledger.store.KeyValueStore;
import net.statemesh.ledger.store.KeyValueStore.Durability;
import net.statemesh.ledger.store.Writes;

/** Finds the epoch in which a node starts. On a new chain, it creates epoch 1 with the genesis validators. */
final class FirstEpoch {

    private FirstEpoch() {}

    static EpochRecord of(KeyValueStore store, Ledger ledger, Network network) {
        EpochRecord known = ChainRecords.epoch(store);
        if (known != null) {
            return known;
        }
        Header head = ledger.head();
        long startMillis = head.timestampSeconds() * 1000;
        EpochRecord first = new EpochRecord(
                1,
                startMillis,
                head.hash(),
                head.number(),
                new Progress(0, 0, startMillis, 0, 0, false),
                StakingCalls.decodeElectedValidators(
                        ledger.ask(SystemContracts.STAKING.address(), StakingCalls.electedValidators())),
                network.protocolVersion());
        Writes writes = new Writes();
        ChainRecords.begin(first, writes);
        store.write(writes, Durability.POWER);
        return first;
    }

    /**
     * Corrects the record of a node that missed the upgrade to version 2. Its earlier release began the epoch as version 1, and may have signed
     * events in it that no upgraded node accepts.
     */
    static EpochRecord afterMissedUpgrade(KeyValueStore store, Header head, EpochRecord epoch, UpgradeVote vote) {
        if (epoch.protocolVersion() != Protocol.V1
                || epoch.number() == 1
                || head.number() != epoch.anchorBlock()
                || !vote.recount(ChainRecords.atropos(head), epoch)) {
            return epoch;
        }
        Rollback.removeEventsFrom(store, epoch.number());
        Writes writes = new Writes();
        ChainRecords.begin(epoch.upgraded(), writes);
        store.write(writes, Durability.POWER);
        return epoch.upgraded();
    }
}
