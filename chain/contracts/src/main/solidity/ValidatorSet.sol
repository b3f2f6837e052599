// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Churn, Member} from "./Churn.sol";
import {Ranking} from "./Ranking.sol";
import {Stakes} from "./Stakes.sol";
import {DEACTIVATION_EPOCHS, Voter, stakingV2} from "./StakingStorage.sol";
import {Elected, Validator} from "./StakingTypes.sol";
import {SystemCalled} from "./SystemCalled.sol";

/// @notice Elects the validators of each epoch, so that the quorum stays with validators that are running.
/// @dev A member without power has weight 1 of about 2^31. That lets it sign events, and so prove that it is running.
abstract contract ValidatorSet is Stakes, SystemCalled {
    using Ranking for Ranking.Ranked;

    uint256 private constant MAX_TOTAL_WEIGHT = 2 ** 31 - 1;
    /// @dev A silent validator loses half of its power in each epoch, and the rest after this many.
    uint32 private constant SUSPENSION_EPOCHS = 3;
    /// @dev The set may exceed maxValidators by this many, while leaving members hand over to new ones.
    uint256 private constant HANDOVER_MEMBERS = 10;

    Elected[] private elected;

    /// @notice The validators of an epoch.
    event ValidatorsElected(uint64 indexed epoch, uint32[] ids, uint32[] weights);
    /// @notice A silent validator has lost its power. It regains it by signing again.
    event ValidatorSuspended(uint32 indexed id, uint64 indexed epoch);
    /// @notice A validator is not elected until its owner reactivates it.
    event ValidatorDeactivated(uint32 indexed id, uint64 indexed epoch);

    /// @notice Takes over from version 1: the running validators keep their weights.
    function migrate() external onlySystem {
        for (uint256 i; i < elected.length; i++) {
            Validator storage validator = validators[elected[i].id];
            Voter storage voter = stakingV2().voters[elected[i].id];
            voter.memberEpoch = uint48(currentEpoch);
            if (validator.slashedAt == 0) voter.power = validator.electedStake;
        }
    }

    /// @notice Removes validators from the running set at once, to recover from a lost quorum. It ignores other ids, and the last member.
    function deactivate(uint32[] calldata ids) external onlySystem {
        for (uint256 i; i < ids.length && elected.length > 1; i++) {
            uint256 index;
            while (index < elected.length && elected[index].id != ids[i]) index++;
            if (index == elected.length) continue;
            elected[index] = elected[elected.length - 1];
            elected.pop();
            _deactivate(ids[i]);
        }
    }

    /// @notice A validator's voting power and its record of activity.
    function voterInfo(uint32 id) external view returns (Voter memory) {
        return stakingV2().voters[id];
    }

    /// @notice The validators of the running epoch.
    function electedValidators()
        external
        view
        returns (uint32[] memory ids, address[] memory signers, uint32[] memory weights)
    {
        uint256 count = elected.length;
        (ids, signers, weights) = (new uint32[](count), new address[](count), new uint32[](count));
        for (uint256 i = 0; i < count; i++) {
            (ids[i], signers[i], weights[i]) = (elected[i].id, elected[i].signer, elected[i].weight);
        }
    }

    /// @dev Blocks need two thirds of the weight. If less appears to have signed, the epoch was too short to tell who is silent.
    function _countSilence() internal {
        uint256 all;
        uint256 silent;
        for (uint256 i; i < elected.length; i++) {
            Voter storage voter = stakingV2().voters[elected[i].id];
            all += elected[i].weight;
            if (voter.activeEpoch == currentEpoch) voter.silentEpochs = 0;
            else silent += elected[i].weight;
        }
        if (silent == 0 || 3 * silent >= all) return;
        for (uint256 i; i < elected.length; i++) {
            uint32 id = elected[i].id;
            Voter storage voter = stakingV2().voters[id];
            if (voter.activeEpoch == currentEpoch || validators[id].slashedAt != 0) continue;
            uint32 epochs = ++voter.silentEpochs;
            voter.power = epochs < SUSPENSION_EPOCHS ? voter.power / 2 : 0;
            if (epochs == SUSPENSION_EPOCHS) emit ValidatorSuspended(id, currentEpoch);
            if (epochs == DEACTIVATION_EPOCHS) _deactivate(id);
        }
    }

    /// @dev If no validator can be elected, the old set continues without rewards, because a chain without validators never moves again.
    function _elect() internal {
        Member[] memory members = _members();
        uint256 total = Churn.step(members);
        uint256 count;
        for (uint256 i; i < members.length; i++) {
            _storePower(members[i]);
            if (members[i].power != 0 || members[i].target != 0) members[count++] = members[i];
        }
        if (count == 0) return;
        (uint32[] memory ids, uint32[] memory weights) = (new uint32[](count), new uint32[](count));
        for (uint256 i; i < count; i++) {
            ids[i] = members[i].id;
            weights[i] = uint32(Math.max(1, members[i].power * (MAX_TOTAL_WEIGHT - count) / total));
            Validator storage validator = validators[ids[i]];
            validator.weight = weights[i];
            // The reward for power whose stake has left must not go to the stake that remains.
            validator.electedStake = uint128(Math.max(validator.stake, members[i].power));
            if (i == elected.length) elected.push();
            elected[i] = Elected(ids[i], weights[i], validator.signer);
        }
        while (elected.length > count) elected.pop();
        emit ValidatorsElected(currentEpoch, ids, weights);
    }

    /// @return members the validators with the greatest stakes, followed by the remaining members of the previous epoch
    function _members() private returns (Member[] memory members) {
        (uint32[] memory ids, uint128[] memory stakes) = ranked.top(settings.maxValidators);
        members = new Member[](ids.length + elected.length);
        uint256 vacancies = Math.saturatingSub(settings.maxValidators + HANDOVER_MEMBERS, elected.length);
        for (uint256 i; i < elected.length; i++) {
            validators[elected[i].id].weight = 0;
        }
        uint256 count;
        for (uint256 i; i < ids.length; i++) {
            if (stakingV2().voters[ids[i]].memberEpoch != currentEpoch - 1) {
                if (vacancies == 0) continue;
                vacancies--;
            }
            members[count++] = _member(ids[i], stakes[i]);
        }
        for (uint256 i; i < elected.length; i++) {
            uint32 id = elected[i].id;
            if (stakingV2().voters[id].memberEpoch != currentEpoch && validators[id].slashedAt == 0) members[count++] = _member(id, 0);
        }
        assembly ("memory-safe") {
            mstore(members, count)
        }
    }

    function _member(uint32 id, uint256 target) private returns (Member memory) {
        Voter storage voter = stakingV2().voters[id];
        voter.memberEpoch = uint48(currentEpoch);
        return Member(id, voter.power, target, voter.activeEpoch == currentEpoch - 1);
    }

    function _storePower(Member memory member) private {
        Voter storage voter = stakingV2().voters[member.id];
        voter.power = uint128(member.power);
        if (member.power == 0 && member.target == 0) voter.memberEpoch = 0;
        if (member.power <= validators[member.id].stake) voter.unbackedSince = 0;
        else if (voter.unbackedSince == 0) voter.unbackedSince = currentEpoch - 1;
    }

    function _deactivate(uint32 id) private {
        Voter storage voter = stakingV2().voters[id];
        (voter.power, voter.silentEpochs, voter.memberEpoch) = (0, DEACTIVATION_EPOCHS, 0);
        if (validators[id].slashedAt == 0) voter.unbackedSince = 0;
        validators[id].weight = 0;
        ranked.remove(id);
        emit ValidatorDeactivated(id, currentEpoch);
    }
}
