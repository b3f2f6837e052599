// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Performance, Settings} from "../../main/solidity/StakingTypes.sol";
import {Founder, StakingFixture} from "./StakingFixture.sol";

/// @notice Rules that hold for whatever amounts.
/// forge-config: default.fuzz.runs = 128
contract StakingFuzzTest is StakingFixture {
    uint256 private constant FOUNDERS = 6;

    function setUp() public override {
        vm.warp(1_700_000_000);
    }

    function testFuzzWeightsFollowStakes(uint256[FOUNDERS] calldata stakes) public {
        uint256 all = found(stakes, 1000);
        seal(0);
        (uint32[] memory ids,, uint32[] memory weights) = staking.electedValidators();
        uint256 sum;
        for (uint256 i = 0; i < ids.length; i++) {
            uint256 fair = stakeOf(ann, ids[i]) * (2 ** 31 - 1 - FOUNDERS) / all;
            equal("weight", weights[i], fair == 0 ? 1 : fair);
            if (i != 0) atMost("order", weights[i], weights[i - 1]);
            sum += weights[i];
        }
        atMost("sum", sum, 2 ** 31 - 1);
    }

    function testFuzzAnEpochPaysWhatItHasAndNoMore(
        uint256[FOUNDERS] calldata stakes,
        uint256 reward,
        uint32[FOUNDERS] calldata active,
        uint16 commission
    ) public {
        uint256 all = found(stakes, 1000);
        vm.prank(ann);
        staking.changeCommission(1, commission % 3001);
        seal(0);
        seal(0);
        Performance[] memory performances = new Performance[](FOUNDERS);
        uint256 busy;
        for (uint32 i = 0; i < FOUNDERS; i++) {
            performances[i] = Performance(i + 1, active[i], false);
            busy += active[i];
        }
        reward = between(reward, 0, 1_000_000_000 ether);
        seal(reward, performances);
        uint256 earned;
        for (uint32 id = 1; id <= FOUNDERS; id++) {
            earned += rewardsOf(ann, id);
        }
        atMost("earned", earned, reward);
        atMost("lost", busy == 0 ? 0 : reward - earned, 3 * FOUNDERS);
        atMost("owed", all + earned, staking.owedWei());
        atMost("there", staking.owedWei(), address(staking).balance);
    }

    function testFuzzEverybodyLosesTheSameShare(uint256[FOUNDERS] calldata stakes, uint256 part, uint16 share) public {
        share = uint16(between(share, 100, 10_000));
        found(stakes, share);
        uint256 staked = stakeOf(ann, 1);
        uint256 early = undelegate(ann, 1, between(part, 1, staked - 100 ether));
        sealWithCulprit(1);
        uint256 late = undelegate(ann, 1, stakeOf(ann, 1));
        vm.warp(block.timestamp + DELAY);
        uint256 paid = withdrawn(ann, early) + withdrawn(ann, late);
        uint256 fair = staked * (10_000 - share) / 10_000;
        atMost("paid", paid, fair);
        atMost("rounding", fair - paid, 2);
        equal("burned", address(0).balance, staked - paid);
    }

    /// @dev All founders are ann's, with stakes between a little and very much.
    function found(uint256[FOUNDERS] calldata stakes, uint16 slashBasisPoints) private returns (uint256 all) {
        Founder[] memory founders = new Founder[](FOUNDERS);
        for (uint256 i = 0; i < FOUNDERS; i++) {
            uint256 most = i % 2 == 0 ? 1000 ether : 1_000_000_000_000 ether;
            founders[i] = Founder(ann, address(uint160(0x51 + i)), between(stakes[i], 100 ether + 1, most));
            all += founders[i].stake;
        }
        Settings memory settings = rules();
        settings.slashBasisPoints = slashBasisPoints;
        begin(settings, founders);
    }
}
