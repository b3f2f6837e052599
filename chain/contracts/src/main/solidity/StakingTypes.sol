// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

/// @dev Shares are counted in basis points, of which the whole has so many.
uint256 constant WHOLE_BASIS_POINTS = 10_000;

/// @notice What the governor may change.
/// @param governor may change settings and ask for the end of an epoch; zero: nobody
/// @param minSelfStake wei that a validator's owner stakes at least
/// @param maxValidators most validators of an epoch
/// @param maxDelegationFactor others delegate at most so many times the owner's own stake
/// @param maxCommissionBasisPoints most that an owner keeps of the rewards, of 10,000
/// @param slashBasisPoints what proven double signing costs everybody who backs the validator, of 10,000
/// @param withdrawalDelaySeconds from undelegating to the withdrawal; longer than an epoch, so that a proof of double signing comes in time
struct Settings {
    address governor;
    uint256 minSelfStake;
    uint32 maxValidators;
    uint32 maxDelegationFactor;
    uint16 maxCommissionBasisPoints;
    uint16 slashBasisPoints;
    uint64 withdrawalDelaySeconds;
}

/// @notice What a validator did in an epoch.
/// @param activeBlocks blocks of the epoch in which it took part
/// @param doubleSigned whether it is proven to have signed events that exclude each other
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

/// @notice Somebody who validates, or did.
/// @param owner whose own stake it is, and who gets the commission
/// @param commissionBasisPoints in force until the next one's epoch
/// @param nextCommissionBasisPoints in force from that epoch on
/// @param signer whose key signs its events, from the next epoch on
/// @param weight in the running epoch; zero when it is not elected, or has been paid for the epoch
/// @param slashedAt when it was ended for double signing, in seconds since 1970; zero: never
/// @param stake wei that back it: the owner's and others'
/// @param electedStake the greater of its stake and its voting power when the epoch began
/// @param freshStake what of it was added in the latest epoch that saw additions; it earns from the next one on
/// @param slashedBasisPoints what double signing cost
/// @param rewardPerStake all rewards so far for one wei that was there from the start, times 2^128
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

/// @notice What one account has with one validator.
/// @param stake wei that earn in the running epoch
/// @param freshStake wei added in this epoch, which earn from the next one on
/// @param rewards wei to claim, as of the last change
/// @param rewardPerStake the validator's, as of the last change
struct Delegation {
    uint128 stake;
    uint128 freshStake;
    uint128 rewards;
    uint64 freshEpoch;
    uint256 rewardPerStake;
}

/// @notice Whose events a key signs.
/// @param id the validator's
/// @param epoch in which this was said
struct SignerUse {
    uint32 id;
    uint64 epoch;
}

/// @notice Stake on its way out.
/// @param time when it may be withdrawn, in seconds since 1970
struct Withdrawal {
    address owner;
    uint32 id;
    uint64 time;
    uint256 amount;
}
