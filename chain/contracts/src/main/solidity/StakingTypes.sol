// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

/// @dev 100%, in basis points.
uint256 constant WHOLE_BASIS_POINTS = 10_000;

/// @notice The settings that the governor may change.
/// @param governor may change settings and request an epoch's end; zero for none
/// @param minSelfStake the owner's minimum stake, in wei
/// @param maxValidators the maximum number of validators per epoch
/// @param maxDelegationFactor the cap on delegations, as a multiple of the owner's stake
/// @param maxCommissionBasisPoints the maximum commission
/// @param slashBasisPoints the share that every staker loses for proven double signing
/// @param withdrawalDelaySeconds the time from undelegation to withdrawal; longer than an epoch, so that a proof of double signing arrives in time
struct Settings {
    address governor;
    uint256 minSelfStake;
    uint32 maxValidators;
    uint32 maxDelegationFactor;
    uint16 maxCommissionBasisPoints;
    uint16 slashBasisPoints;
    uint64 withdrawalDelaySeconds;
}

/// @notice A validator's activity in an epoch.
/// @param activeBlocks the number of blocks in which it took part
/// @param doubleSigned whether it provably signed conflicting events
struct Performance {
    uint32 id;
    uint32 activeBlocks;
    bool doubleSigned;
}

/// @notice A validator of the running epoch.
struct Elected {
    uint32 id;
    uint32 weight;
    address signer;
}

/// @notice A current or former validator.
/// @param owner provides the self-stake and receives the commission
/// @param commissionBasisPoints applies before nextCommissionEpoch
/// @param nextCommissionBasisPoints applies from nextCommissionEpoch on
/// @param signer the key that signs its events from the next epoch on
/// @param weight in the running epoch; zero when it is not elected, or has been paid for the epoch
/// @param slashedAt the Unix time of its slashing, or zero
/// @param stake self-stake plus delegations, in wei
/// @param electedStake the greater of its stake and its voting power when the epoch began
/// @param freshStake the stake added in freshEpoch, which earns from the following epoch on
/// @param slashedBasisPoints the penalty for its double signing
/// @param rewardPerStake the cumulative reward per wei of stake, times 2^128
struct Validator {
    address owner;
    uint16 commissionBasisPoints;
    uint16 nextCommissionBasisPoints;
    uint64 nextCommissionEpoch;
    address signer;
    uint32 weight;
    uint64 slashedAt;
    uint128 stake;
    uint128 electedStake;
    uint128 freshStake;
    uint64 freshEpoch;
    uint16 slashedBasisPoints;
    uint256 rewardPerStake;
}

/// @notice One account's stake with one validator.
/// @param stake wei that earn in the running epoch
/// @param freshStake wei added in freshEpoch, which earn from the following epoch on
/// @param rewards unclaimed wei at the last settlement
/// @param rewardPerStake the validator's value at the last settlement
struct Delegation {
    uint128 stake;
    uint128 freshStake;
    uint128 rewards;
    uint64 freshEpoch;
    uint256 rewardPerStake;
}

/// @notice The assignment of a signer key to a validator.
/// @param id the validator
/// @param epoch the epoch of the assignment
struct SignerUse {
    uint32 id;
    uint64 epoch;
}

/// @notice A pending withdrawal.
/// @param time the Unix time from which it can be withdrawn
struct Withdrawal {
    address owner;
    uint32 id;
    uint64 time;
    uint256 amount;
}
