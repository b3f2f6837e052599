// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import java.util.List;
import java.util.stream.IntStream;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;

/** The node's calls to {@link SystemContracts#STAKING}. All but {@link #electedValidators} come from {@link SystemContracts#SYSTEM}. */
public final class StakingCalls {
    /** The first topic of the event upon which the node ends the epoch with that block. */
    public static final Word EPOCH_SEAL_REQUESTED = Abi.hash("EpochSealRequested()");

    /** Later versions keep these functions, except for {@code initialize}. */
    private static final Abi ABI = new Abi(SystemContracts.STAKING);

    private StakingCalls() {}

    /**
     * What the governor may change. {@code Governed.sol} has the bounds; a call with others fails.
     *
     * @param governor may change settings and ask for the end of an epoch; zero: nobody
     * @param minSelfStakeWei what a validator's owner stakes at least
     * @param maxDelegationFactor others delegate at most so many times the owner's own stake
     * @param maxCommissionBasisPoints most that an owner keeps of the rewards, of 10,000
     * @param slashBasisPoints what proven double signing costs everybody who backs the validator, of 10,000
     * @param withdrawalDelaySeconds from undelegating to the withdrawal; longer than an epoch, so that a proof of double signing comes in time
     */
    public record Settings(
            Address governor,
            Word minSelfStakeWei,
            int maxValidators,
            int maxDelegationFactor,
            int maxCommissionBasisPoints,
            int slashBasisPoints,
            long withdrawalDelaySeconds) {}

    /** A validator of the first epoch; founders get the ids 1, 2, 3, … in their order. */
    public record Founder(Address owner, Address signer, Word stakeWei) {}

    /**
     * What a validator did in an epoch.
     *
     * @param activeBlocks blocks of the epoch in which it took part
     * @param doubleSigned whether it is proven to have signed events that exclude each other
     */
    public record Performance(long id, long activeBlocks, boolean doubleSigned) {}

    /**
     * A validator of the running epoch.
     *
     * @param signer whose key signs its events
     * @param weight at least 1; all weights together are below 2^31
     */
    public record ElectedValidator(long id, Address signer, int weight) {}

    /** Once, at genesis; the call's value is the sum of the founders' stakes. */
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
     * In the last block of an epoch, before users' transactions; the call's value is the epoch's minted reward.
     *
     * @param epoch the one that ends; the first is 1
     * @param blocks how many it had
     * @param performances in any order; a validator that is missing did nothing; an offence of an earlier epoch may be named as well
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

    /** Removes validators from the running set at once, to recover from a lost quorum. It needs version 2, and ignores other ids. */
    public static Bytes deactivate(List<Long> ids) {
        return StakeCalls.ABI.call("deactivate", ids);
    }

    /** A view; its output is for {@link #decodeElectedValidators}. */
    public static Bytes electedValidators() {
        return ABI.call("electedValidators");
    }

    /**
     * The set of the running epoch.
     *
     * @throws IllegalArgumentException when this is no output of {@link #electedValidators}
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
