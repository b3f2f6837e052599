// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;

/**
 * A Time Tower's state on the chain.
 *
 * @param operator zero after deregistration
 * @param nodeKey the address of the node's public key
 * @param tip the hash on which the next proof builds
 * @param lastSlot the slot of the latest proof, or initially of the registration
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

    /** A judgement's outcome. The order must match the contract's enum. */
    public enum Verdict {
        NONE,
        CANDIDATE,
        TOO_FEW_PROOFS,
        BALANCE_TOO_LOW,
        JAILED
    }

    /**
     * The result of the latest judgement.
     *
     * @param height the height at the last judged slot
     * @param run the longest run of consecutive proofs
     * @param sentenceEpochs the remaining epochs in jail
     */
    public record Judgement(Verdict verdict, long height, int proofs, int run, int sentenceEpochs) {}

    /** Returns whether the tower is still registered. */
    public boolean stands() {
        return !operator.equals(Address.ZERO);
    }
}
