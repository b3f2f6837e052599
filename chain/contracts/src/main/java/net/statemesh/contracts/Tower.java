// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;

/**
 * A Time Tower as the chain has it.
 *
 * @param operator zero once it has left
 * @param nodeKey the address of the node's public key
 * @param tip what the next proof builds on
 * @param lastSlot of the latest proof; before the first one, of the registration
 * @param electedAt the latest epoch at whose end it was elected
 */
public record Tower(
        Address operator,
        Address nodeKey,
        String zone,
        String node,
        long height,
        Word tip,
        long registeredSlot,
        long lastSlot,
        Judgement judgement,
        long electedAt,
        Word earnedWei) {

    /** In the contract's order. */
    public enum Verdict {
        NONE,
        CANDIDATE,
        TOO_FEW_PROOFS,
        BALANCE_TOO_LOW,
        JAILED
    }

    /**
     * What the latest end of an epoch found.
     *
     * @param height at the last slot that was judged
     * @param run most proofs in a row
     * @param sentenceEpochs still to serve
     */
    public record Judgement(Verdict verdict, long height, int proofs, int run, int sentenceEpochs) {}

    /** Whether it has not left. */
    public boolean stands() {
        return !operator.equals(Address.ZERO);
    }
}
