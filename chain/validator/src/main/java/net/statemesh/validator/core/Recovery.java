// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import java.util.List;
import net.statemesh.contracts.StakingCalls.ElectedValidator;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.Ledger;
import net.statemesh.ledger.block.BlockStore;
import net.statemesh.ledger.block.Header;
import net.statemesh.ledger.store.Reading;

/**
 * The operators' agreement to continue a halted chain without some validators. It ends the epoch without a quorum. It
 * is unsigned: a node trusts its own network file.
 *
 * @param block the last block before the halt
 * @param blockHash the hash of that block, as 0x and 64 hexadecimal digits
 * @param removed the ids of the validators that lose their votes; they keep their stakes
 */
public record Recovery(long block, String blockHash, List<Long> removed) {
    public Recovery {
        if (!blockHash.matches("0x[0-9a-f]{64}")) {
            throw new IllegalArgumentException(
                    "blockHash is '" + blockHash + "'; it must be 0x and 64 lower-case hexadecimal digits");
        }
        if (removed.isEmpty() || removed.stream().anyMatch(id -> id < 1 || id > Integer.MAX_VALUE)) {
            throw new IllegalArgumentException("removed is " + removed + "; it must list at least one validator id");
        }
        removed = removed.stream().distinct().sorted().toList();
    }

    boolean follows(Header header) {
        return header.number() == block && header.hash().equals(Word.ofHex(blockHash));
    }

    List<ElectedValidator> remaining(List<ElectedValidator> validators) {
        return validators.stream().filter(each -> !removed.contains(each.id())).toList();
    }

    /**
     * Whether the stored chain has reached this block number without applying this recovery. False if those blocks are
     * pruned.
     */
    boolean conflictsWith(Reading store) {
        Header last = BlockStore.header(store, block);
        Header next = BlockStore.header(store, block + 1);
        if (last == null || (next == null && Ledger.headOf(store).number() > block)) {
            return false; // not reached yet, or pruned
        }
        return !follows(last) || next == null || ChainRecords.atropos(next).lamport() != 0;
    }
}
