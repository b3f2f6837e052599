// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import java.util.List;
import java.util.stream.IntStream;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;

/**
 * Encodes the node's calls to {@link SystemContracts#STAKING}, which validates them. All but {@link #electedValidators}
 * come from {@link SystemContracts#SYSTEM}.
 */
public final class StakingCalls {
    /** The topic of the event that makes the node end the epoch after the decided frame's transactions. */
    public static final Word EPOCH_SEAL_REQUESTED = Abi.hash("EpochSealRequested()");

    /** Later versions keep these functions, except for {@code initialize}. */
    private static final Abi ABI = new Abi(SystemContracts.STAKING);

    private StakingCalls() {}

    /**
     * The settings that the governor may change, within the bounds in {@code Governed.sol}.
     *
     * @param governor may change settings and request an epoch's end; zero for none
     * @param minSelfStakeWei the owner's minimum stake
     * @param maxDelegationFactor the cap on delegations, as a multiple of the owner's stake
     * @param slashBasisPoints the share that every staker loses for proven double signing
     * @param withdrawalDelaySeconds the time from undelegation to withdrawal; longer than an epoch, so that a proof
     *     of double signing arrives in time
     */
    public record Settings(
            Address governor,
            Word minSelfStakeWei,
            int maxValidators,
            int maxDelegationFactor,
            int maxCommissionBasisPoints,
            int slashBasisPoints,
            long withdrawalDelaySeconds) {}

    /** A validator of the first epoch. Founders get consecutive ids from 1. */
    public record Founder(Address owner, Address signer, Word stakeWei) {}

    /**
     * A validator's activity in an epoch.
     *
     * @param activeBlocks the number of decided frames that confirmed one of its events
     * @param doubleSigned whether it provably signed conflicting events
     */
    public record Performance(long id, long activeBlocks, boolean doubleSigned) {}

    /**
     * A validator of the running epoch.
     *
     * @param signer the key that signs its events
     * @param weight at least 1; the total is below 2^31
     */
    public record ElectedValidator(long id, Address signer, int weight) {}

    /** Initializes the contract at genesis. The call's value is the sum of the founders' stakes. */
    public static Bytes initialize(Settings settings, List<Founder> founders) {
        List<?> first = List.of(
                settings.governor(),
                settings.minSelfStakeWei(),
                settings.maxValidators(),
                settings.maxDelegationFactor(),
                settings.maxCommissionBasisPoints(),
                settings.slashBasisPoints(),
                settings.withdrawalDelaySeconds());
        return ABI.call(
                "initialize",
                first,
                founders.stream()
                        .map(each -> List.of(each.owner(), each.signer(), each.stakeWei()))
                        .toList());
    }

    /**
     * Seals an epoch in its last block. The call's value is the minted reward.
     *
     * @param epoch the epoch that ends, counted from 1
     * @param blocks its number of decided frames
     * @param performances in any order; missing validators count as inactive, and earlier offenses may be included
     */
    public static Bytes sealEpoch(long epoch, long blocks, List<Performance> performances) {
        return ABI.call(
                "sealEpoch",
                epoch,
                blocks,
                performances.stream()
                        .map(each -> List.of(each.id(), each.activeBlocks(), each.doubleSigned()))
                        .toList());
    }

    /**
     * Removes validators from the running set at once, to recover from a lost quorum. It needs version 2, ignores other
     * ids, and never removes the last validator.
     */
    public static Bytes deactivate(List<Long> ids) {
        return StakeCalls.ABI.call("deactivate", ids);
    }

    /** Encodes the view call whose output {@link #decodeElectedValidators} reads. */
    public static Bytes electedValidators() {
        return ABI.call("electedValidators");
    }

    /**
     * Decodes the current validator set.
     *
     * @throws IllegalArgumentException if the output is malformed
     */
    public static List<ElectedValidator> decodeElectedValidators(Bytes output) {
        AbiValues set = ABI.view(_ -> output, "electedValidators");
        List<AbiValues> ids = set.get("ids").items().toList();
        List<AbiValues> signers = set.get("signers").items().toList();
        List<AbiValues> weights = set.get("weights").items().toList();
        if (signers.size() != ids.size() || weights.size() != ids.size()) {
            throw new IllegalArgumentException("there are " + ids.size() + " ids, " + signers.size() + " signers and "
                    + weights.size() + " weights");
        }
        return IntStream.range(0, ids.size())
                .mapToObj(i -> new ElectedValidator(
                        ids.get(i).asLong(),
                        signers.get(i).asAddress(),
                        weights.get(i).asInt()))
                .toList();
    }
}
