// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import net.statemesh.evm.type.Word;

/**
 * What towers go by, from genesis on. Version 1 of the contract checks the bounds at genesis.
 *
 * @param slotSeconds a tower grows by one proof in this time at most
 * @param graceSlots so many slots after its own a proof still counts
 * @param minEpochSlots an epoch with fewer is judged together with the next one
 * @param livenessBasisPoints whose longest run of proofs is no greater share of the epoch's slots is jailed; of 10,000
 * @param proofsBasisPoints a candidate has proofs for a greater share of the slots; an epoch of a sentence is served with this share
 * @param maxNodes seats of a zone
 * @param restSlots a jailed tower without a proof for so long is not judged any more, until it has one again
 * @param squarings of one proof
 * @param minBalanceWei what an operator owns to register and to be a candidate; also the bond of a tower
 * @param maxRewardWei most that a proof earns
 */
public record TowerRules(
        int slotSeconds,
        int graceSlots,
        int minEpochSlots,
        int livenessBasisPoints,
        int proofsBasisPoints,
        int sentenceEpochs,
        int maxNodes,
        long restSlots,
        long squarings,
        Word minBalanceWei,
        Word maxRewardWei) {
    private static final int WHOLE_BASIS_POINTS = 10_000;

    /** The shortest run of proofs that keeps a tower out of jail, in an epoch of so many slots. */
    public int runToStayFree(int slots) {
        return slots * livenessBasisPoints / WHOLE_BASIS_POINTS + 1;
    }

    /** The fewest proofs of a candidate. */
    public int proofsToStand(int slots) {
        return slots * proofsBasisPoints / WHOLE_BASIS_POINTS + 1;
    }

    /** The fewest proofs with which an epoch of a sentence is served. */
    public int proofsToServe(int slots) {
        return Math.ceilDiv(slots * proofsBasisPoints, WHOLE_BASIS_POINTS);
    }
}
