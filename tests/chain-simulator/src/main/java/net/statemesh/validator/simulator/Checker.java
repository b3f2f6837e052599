// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.simulator;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.Ledger;
import net.statemesh.ledger.block.Receipt;
import net.statemesh.ledger.execution.ExecutedBlock;
import net.statemesh.ledger.store.Reading;
import org.jspecify.annotations.Nullable;

/** Watches the honest machines: two of them never have different blocks, and what a machine had it has again. */
final class Checker {
    private final List<Word> agreed = new ArrayList<>();
    private final Map<Integer, Long> heads = new HashMap<>();
    private @Nullable String violation;
    private int transactions;

    Checker(Word genesis) {
        agreed.add(genesis);
    }

    void appended(int host, ExecutedBlock block) {
        long number = block.header().number();
        long expected = heads.getOrDefault(host, 0L) + 1;
        if (number != expected) {
            violated("machine " + host + " appended block " + number + " behind " + (expected - 1));
        } else if (number == agreed.size()) {
            agreed.add(block.hash());
            if (!block.receipts().stream().allMatch(Receipt::isSuccess)) {
                violated("a transaction or system call failed in block " + number);
            }
            transactions += (int) block.transactions().stream()
                    .filter(each -> !each.isSystem())
                    .count();
        } else if (!agreed.get((int) number).equals(block.hash())) {
            violated("machine " + host + " has another block " + number + " than the first machine that had one");
        }
        heads.put(host, number);
    }

    /** A machine comes back. After the end of its process alone nothing may be gone; the last block may be one that nobody heard of. */
    void comesBack(int host, boolean isPowerCut, Reading disk) {
        long head = Ledger.headOf(disk).number();
        if (!isPowerCut && head < heads.getOrDefault(host, 0L)) {
            violated("machine " + host + " lost blocks behind " + head + " though only its process ended");
        }
        for (long number = agreed.size(); number <= head; number++) {
            agreed.add(Ledger.hash(disk, number));
        }
        if (!Ledger.hash(disk, head).equals(agreed.get((int) head))) {
            violated("machine " + host + " came back with another block " + head);
        }
        heads.put(host, head);
    }

    /** An operator has replaced the machine's store with an older one. */
    void restored(int host) {
        heads.remove(host);
    }

    void violated(String what) {
        if (violation == null) {
            violation = what;
        }
    }

    @Nullable
    String violation() {
        return violation;
    }

    int blocks() {
        return agreed.size() - 1;
    }

    int transactions() {
        return transactions;
    }
}
