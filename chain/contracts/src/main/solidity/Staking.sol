// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Ranking} from "./Ranking.sol";
import {Voter, stakingV2} from "./StakingStorage.sol";
import {Performance, Validator, WHOLE_BASIS_POINTS} from "./StakingTypes.sol";
import {ValidatorSet} from "./ValidatorSet.sol";

/// @notice Manages the validators, their weights and their rewards. It is every block's coinbase, so it receives priority fees without a call.
/// @dev No user action may make a system call revert, because the chain would halt.
contract Staking is ValidatorSet {
    using Ranking for Ranking.Ranked;

    /// @dev Caps an epoch's reward, so that sums of rewards cannot overflow. The excess carries over.
    uint256 private constant MAX_REWARD = type(uint96).max;

    /// @notice An epoch has ended. `left` is the part of its reward that carries over.
    event EpochSealed(uint64 indexed epoch, uint32 blocks, uint256 reward, uint256 left);
    /// @notice A validator was rewarded. The amount includes the commission.
    event Rewarded(uint32 indexed id, uint64 indexed epoch, uint256 amount, uint256 commission);
    /// @notice A validator was permanently removed for double signing. Its stakers lose this share when they withdraw.
    event ValidatorSlashed(uint32 indexed id, uint64 indexed epoch, uint16 basisPoints, uint256 stake);

    error WrongEpoch(uint64 epoch, uint64 running);

    /// @notice Ends an epoch: slashes double signers, distributes rewards, and elects the next validators.
    /// @param epoch the epoch that ends
    /// @param blocks its number of blocks
    /// @param performances in any order; a missing validator counts as inactive
    function sealEpoch(uint64 epoch, uint32 blocks, Performance[] calldata performances) external payable onlySystem {
        if (epoch != currentEpoch) revert WrongEpoch(epoch, currentEpoch);
        for (uint256 i = 0; i < performances.length; i++) {
            if (performances[i].doubleSigned) _slash(performances[i].id);
            if (performances[i].activeBlocks != 0) stakingV2().voters[performances[i].id].activeEpoch = uint48(epoch);
        }
        uint256 reward = Math.min(Math.saturatingSub(address(this).balance, owedWei), MAX_REWARD);
        uint256 paid = _share(reward, blocks, performances);
        owedWei += paid;
        emit EpochSealed(epoch, blocks, reward, reward - paid);
        _countSilence();
        currentEpoch = epoch + 1;
        _applyScheduledSettings();
        _elect();
    }

    function _slash(uint32 id) private {
        Validator storage validator = validators[id];
        if (validator.owner == address(0) || validator.slashedAt != 0) return;
        validator.slashedAt = uint64(block.timestamp);
        validator.slashedBasisPoints = settings.slashBasisPoints;
        ranked.remove(id);
        Voter storage voter = stakingV2().voters[id];
        (voter.power, voter.slashedEpoch) = (0, currentEpoch);
        emit ValidatorSlashed(id, currentEpoch, validator.slashedBasisPoints, validator.stake);
    }

    /// @dev Distributes by weight and activity. Unearned rewards and rounding remainders carry over to the next epoch.
    function _share(uint256 reward, uint32 blocks, Performance[] calldata performances) private returns (uint256 paid) {
        uint256[] memory points = new uint256[](performances.length);
        uint256 all;
        for (uint256 i = 0; i < performances.length; i++) {
            Validator storage validator = validators[performances[i].id];
            if (validator.slashedAt != 0) continue;
            points[i] = uint256(validator.weight) * Math.min(performances[i].activeBlocks, blocks);
            all += points[i];
        }
        for (uint256 i = 0; i < performances.length; i++) {
            if (points[i] != 0) paid += _reward(performances[i].id, reward * points[i] / all);
        }
    }

    /// @return paid less than the amount if stake has left since the epoch began
    function _reward(uint32 id, uint256 amount) private returns (uint256 paid) {
        Validator storage validator = validators[id];
        if (validator.weight == 0) return 0; // listed twice
        validator.weight = 0;
        uint64 epoch = currentEpoch;
        uint256 commission = amount * _commission(validator, epoch) / WHOLE_BASIS_POINTS;
        uint256 perStake = ((amount - commission) << REWARD_SHIFT) / validator.electedStake;
        bool hasFresh = validator.freshEpoch == epoch;
        uint256 earning = validator.stake - (hasFresh ? validator.freshStake : 0);
        validator.rewardPerStake += perStake;
        if (hasFresh) rewardPerStakeAfter[id][epoch] = validator.rewardPerStake;
        delegations[id][validator.owner].rewards += uint128(commission);
        // Round up, because delegators' shares of several epochs are summed before they are rounded down.
        paid = commission + Math.ceilDiv(earning * perStake, 1 << REWARD_SHIFT);
        emit Rewarded(id, epoch, paid, commission);
    }
}
