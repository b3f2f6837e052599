// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ledger.execution;

import net.statemesh.evm.interpreter.BlockContext;
import net.statemesh.evm.state.AccountState;
import net.statemesh.evm.state.Journal;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Fork;
import net.statemesh.evm.type.Word;

/** The contract of EIP-2935, which serves the hashes of the latest 8,191 blocks. The node writes its storage directly, so its code only reads. */
public final class BlockHashHistory {
    public static final Address ADDRESS = Address.ofHex("0000f90827f1c53a10cb7a02335b175320002935");

    static final Bytes CODE = Bytes.ofHex(String.join(
            "",
            "5f35", // n is the first word of the input
            "438110", // n < NUMBER
            "6120008243031016", // and NUMBER - n < 8192
            "3660201416", // and the input has 32 bytes
            "6018575f5ffd", // or else revert
            "5b611fff900654", // load slot n % 8191
            "5f5260205ff3")); // and return it

    private static final int WINDOW = 8191;

    private BlockHashHistory() {}

    /** Stores the hash of the block's parent, if the block's rules ask for that. */
    public static void record(Journal journal, BlockContext block) {
        if (!block.fork().includes(Fork.OSAKA)) {
            return;
        }
        long parent = block.number() - 1;
        AccountState history = journal.account(ADDRESS);
        long[] word = new long[Word.LIMBS];
        Word.of(parent % WINDOW).store(word, 0);
        int slot = journal.slot(history, word, 0);
        journal.warmSlot(history, slot);
        block.blockHash().apply(parent).store(word, 0);
        journal.writeSlot(history, slot, word, 0);
        journal.endTransaction();
    }
}
