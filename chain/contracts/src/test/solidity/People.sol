// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Performance, Validator} from "../../main/solidity/StakingTypes.sol";
import {StakingFixture} from "./StakingFixture.sol";

/// @notice What people and the node may do, for forge to call in any order with any numbers. Each call is one that must succeed.
contract People is StakingFixture {
    uint256 private constant ACCOUNTS = 5;
    uint32 private constant MAX_CREATED = 14;

    /// @notice Changes that may have left a wei behind by rounding.
    uint256 public changes;

    function setUp() public override {}

    function createValidator(uint256 who, uint256 amount) external {
        if (staking.validatorCount() == MAX_CREATED) return;
        create(account(who), 0x1000 + staking.validatorCount(), between(amount, 100 ether, 9000 ether));
    }

    function delegate(uint256 who, uint256 validator, uint256 amount) external {
        uint32 id = any(validator);
        Validator memory backed = staking.validatorInfo(id);
        uint256 selfStake = stakeOf(backed.owner, id);
        address from = account(who);
        if (backed.slashedAt != 0) return;
        uint256 least = 1;
        uint256 most = 5000 ether;
        if (from != backed.owner) {
            if (selfStake == 0 || isDeactivated(id)) return;
            uint256 room = 15 * selfStake - (backed.stake - selfStake);
            if (room == 0) return;
            most = most < room ? most : room;
        } else if (selfStake == 0) {
            least = 100 ether + (backed.stake + 14) / 15;
            most += least;
        }
        changes++;
        delegate(from, id, between(amount, least, most));
    }

    function undelegate(uint256 who, uint256 validator, uint256 amount) external {
        uint32 id = any(validator);
        Validator memory backed = staking.validatorInfo(id);
        address from = account(who);
        uint256 staked = stakeOf(from, id);
        if (staked == 0) return;
        uint256 taken = between(amount, 1, staked);
        if (from == backed.owner && backed.slashedAt == 0) {
            uint256 left = staked - taken;
            if (left < 100 ether || backed.stake - staked > 15 * left) taken = staked;
        }
        changes++;
        undelegate(from, id, taken);
    }

    function withdraw(uint256 request) external {
        request = between(request, 1, staking.withdrawalCount());
        (address owner,, uint64 time,) = staking.withdrawals(request);
        if (owner == address(0) || staking.isHeld(request)) return;
        if (block.timestamp < time) vm.warp(time);
        withdrawn(owner, request);
    }

    function claim(uint256 who, uint256 validator) external {
        address from = account(who);
        uint32 id = any(validator);
        if (rewardsOf(from, id) == 0) return;
        changes++;
        vm.prank(from);
        staking.claimRewards(id);
    }

    function changeCommission(uint256 validator, uint16 basisPoints) external {
        uint32 id = any(validator);
        Validator memory changed = staking.validatorInfo(id);
        if (changed.slashedAt != 0) return;
        vm.prank(changed.owner);
        staking.changeCommission(id, basisPoints % 3001);
    }

    function sendFees(uint256 amount) external {
        vm.deal(address(staking), address(staking).balance + between(amount, 0, 3 ether));
    }

    /// @param culprit seldom an id; any number names any validator, elected or not
    function sealEpoch(uint256 reward, uint256[8] calldata active, uint256 culprit) external {
        (uint32[] memory ids,,) = staking.electedValidators();
        Performance[] memory performances = new Performance[](ids.length + 1);
        for (uint256 i = 0; i < ids.length; i++) {
            performances[i] = Performance(ids[i], uint32(active[i % 8] % (BLOCKS + 1)), false);
        }
        uint32 named = uint32(culprit % 100);
        performances[ids.length] = Performance(named, BLOCKS, named <= staking.validatorCount());
        changes += ids.length;
        vm.warp(block.timestamp + 1 hours);
        uint256[] memory powers = powersById();
        seal(between(reward, 0, 20 ether), performances);
        checkElection();
        checkChurn(powers);
    }

    function powersById() private view returns (uint256[] memory powers) {
        powers = new uint256[](staking.validatorCount() + 1);
        for (uint32 id = 1; id < powers.length; id++) {
            powers[id] = staking.voterInfo(id).power;
        }
    }

    /// @dev Only slashing and silence move more than a tenth of the power.
    function checkChurn(uint256[] memory before) private view {
        uint256[] memory next = powersById();
        uint256 total;
        uint256 entered;
        uint256 left;
        for (uint32 id = 1; id < next.length; id++) {
            if (staking.validatorInfo(id).slashedAt != 0) continue;
            total += before[id];
            if (next[id] > before[id]) entered += next[id] - before[id];
            else if (staking.voterInfo(id).silentEpochs == 0) left += before[id] - next[id];
        }
        if (total != 0) atMost("entered", entered, total / 10 + 1);
        atMost("left", left, total / 10 + 1);
    }

    /// @dev The set must start with what a plain search through all validators finds.
    function checkElection() private view {
        (uint32[] memory ids,,) = staking.electedValidators();
        uint32 count = staking.validatorCount();
        uint256[] memory stakes = new uint256[](count + 1);
        uint256 eligible;
        for (uint32 id = 1; id <= count; id++) {
            Validator memory each = staking.validatorInfo(id);
            if (each.slashedAt != 0 || stakeOf(each.owner, id) == 0 || isDeactivated(id)) continue;
            stakes[id] = each.stake;
            eligible++;
        }
        for (uint256 i = 0; i < eligible && i < 10; i++) {
            uint32 best;
            for (uint32 id = 1; id <= count; id++) {
                if (stakes[id] > stakes[best]) best = id;
            }
            equal("place", ids[i], best);
            stakes[best] = 0;
        }
    }

    /// @notice Accounts 0 and 1 are the founders.
    function account(uint256 who) public pure returns (address) {
        uint256 number = who % ACCOUNTS;
        return number == 0 ? ann : number == 1 ? bob : address(uint160(0xc0 + number));
    }

    function isDeactivated(uint32 id) private view returns (bool) {
        return staking.voterInfo(id).silentEpochs >= 32;
    }

    function any(uint256 validator) private view returns (uint32) {
        return uint32(between(validator, 1, staking.validatorCount()));
    }

    /// @notice All that people have, counted one by one.
    function counted() external view returns (uint256 sum) {
        for (uint256 who = 0; who < ACCOUNTS; who++) {
            for (uint32 id = 1; id <= staking.validatorCount(); id++) {
                (uint256 staked, uint256 rewards) = staking.delegationOf(id, account(who));
                sum += staked + rewards;
            }
        }
        for (uint256 request = 1; request <= staking.withdrawalCount(); request++) {
            (,,, uint256 amount) = staking.withdrawals(request);
            sum += amount;
        }
    }

    /// @notice Everybody takes everything out, once a successor has taken over the chain.
    /// @return successorsWei what the contract then owes the successor
    function takeEverything() external returns (uint256 successorsWei) {
        uint32 successor = create(governor, 0x999, 1_000_000 ether);
        for (uint256 who = 0; who < ACCOUNTS; who++) {
            for (uint32 id = 1; id <= staking.validatorCount(); id++) {
                (uint256 staked, uint256 rewards) = staking.delegationOf(id, account(who));
                if (staked != 0) undelegate(account(who), id, staked);
                if (rewards == 0) continue;
                vm.prank(account(who));
                staking.claimRewards(id);
            }
        }
        for (uint256 i = 0; i < 14; i++) {
            sealFor(successor, 0);
            changes++;
        }
        vm.warp(block.timestamp + DELAY);
        for (uint256 request = 1; request <= staking.withdrawalCount(); request++) {
            (address owner,,,) = staking.withdrawals(request);
            if (owner != address(0)) withdrawn(owner, request);
        }
        return stakeOf(governor, successor) + rewardsOf(governor, successor);
    }
}
