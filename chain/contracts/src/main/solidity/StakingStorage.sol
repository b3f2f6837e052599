// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Settings} from "./StakingTypes.sol";

/// @dev A validator that is silent for this many consecutive epochs leaves the validator set.
uint32 constant DEACTIVATION_EPOCHS = 32;

/// @notice A validator's part in consensus.
/// @param power wei of its stake that vote; it follows the stake in bounded steps
/// @param silentEpochs consecutive epochs in which none of its events was confirmed
/// @param activeEpoch the latest epoch in which one was
/// @param memberEpoch the running epoch if it is in the validator set
/// @param unbackedSince the epoch since which its power exceeds its stake, or zero
/// @param slashedEpoch the epoch at whose end it was slashed; zero if it was not, or by version 1
struct Voter {
    uint128 power;
    uint32 silentEpochs;
    uint48 activeEpoch;
    uint48 memberEpoch;
    uint64 unbackedSince;
    uint64 slashedEpoch;
}

/// @notice Settings that take effect when both the time and the epoch are reached. The time is zero if none are scheduled.
struct ScheduledSettings {
    uint64 time;
    uint64 epoch;
    Settings settings;
}

/// @dev The state that version 2 adds. It has a namespace of its own, because the state variables of version 1 must keep their slots.
struct StakingV2 {
    mapping(uint32 id => Voter) voters;
    mapping(uint256 request => uint64 epoch) undelegatedIn;
    ScheduledSettings scheduled;
    uint64 nextSealRequestEpoch;
}

function stakingV2() pure returns (StakingV2 storage state) {
    bytes32 slot = keccak256("statemesh.staking.v2");
    assembly {
        state.slot := slot
    }
}
