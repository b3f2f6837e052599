// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Governed} from "../../main/solidity/Governed.sol";
import {Stakes} from "../../main/solidity/Stakes.sol";
import {Performance, Settings} from "../../main/solidity/StakingTypes.sol";
import {SystemCalled} from "../../main/solidity/SystemCalled.sol";
import {StakingFixture} from "./StakingFixture.sol";

/// @notice No mistake of a staker or of the governor takes the quorum from the validators that are running.
contract QuorumTest is StakingFixture {
    function testSignerMustProvePossession() public {
        vm.deal(carl, 100 ether);
        vm.expectRevert(abi.encodeWithSelector(Stakes.NoProofOfPossession.selector, address(0x77), carl));
        vm.prank(carl);
        staking.createValidator{value: 100 ether}(address(0x77));
        vm.expectRevert(abi.encodeWithSelector(Stakes.NoProofOfPossession.selector, vm.addr(7), ann));
        vm.prank(ann);
        staking.changeSigner(1, vm.addr(7), possession(bob, 7));
    }

    function testAbsentValidatorsThatOutrankAllOthersGetNoWeight() public {
        for (uint256 key = 1; key <= 12; key++) {
            create(carl, key, 1_000_000 ether);
        }
        for (uint256 i = 0; i < 33; i++) {
            sealWithFounders();
            atMost("running weight", 2 ** 31 - 20, uint256(staking.validatorInfo(1).weight) + staking.validatorInfo(2).weight);
        }
        equal("deactivated", isElected(3) ? 1 : 0, 0);
    }

    function testNewValidatorGainsATenthPerEpochOnceItSigns() public {
        create(carl, 7, 4000 ether);
        seal(0);
        equal("unproven", staking.validatorInfo(3).weight, 1);
        seal(0);
        equal("first step", power(3), 400 ether);
        seal(0);
        equal("second step", power(3), 840 ether);
        settle();
        equal("complete", power(3), 4000 ether);
    }

    function testSilentValidatorIsSuspendedAndReturnsByItself() public {
        sealFor(1, 0);
        equal("halved", power(2), 500 ether);
        sealFor(1, 0);
        sealFor(1, 0);
        equal("suspended", staking.validatorInfo(2).weight, 1);
        settle();
        equal("returned", power(2), 1000 ether);
    }

    function testDeactivatedValidatorKeepsItsStakeAndNeedsItsOwner() public {
        for (uint256 i = 0; i < 32; i++) {
            sealFor(1, 0);
        }
        delegate(bob, 2, 1 ether);
        seal(0);
        equal("deactivated", isElected(2) ? 1 : 0, 0);
        vm.prank(bob);
        staking.reactivate(2);
        settle();
        equal("returned", power(2), 1001 ether);
    }

    function testEpochWithoutAVisibleQuorumSuspendsNoValidator() public {
        sealFor(2, 0);
        seal(0, new Performance[](0));
        equal("power", power(1) + power(2), 4000 ether);
    }

    function testStakeIsLockedAndSlashableForAsLongAsItVotes() public {
        uint256 request = undelegate(ann, 1, 3000 ether);
        vm.warp(block.timestamp + 100 * DELAY);
        for (uint256 i = 0; i < 5; i++) {
            vm.expectRevert(abi.encodeWithSelector(Stakes.StillSlashable.selector, request));
            vm.prank(ann);
            staking.withdraw(request);
            seal(0);
        }
        sealWithCulprit(1);
        settle();
        equal("paid", withdrawn(ann, request), 2700 ether);
    }

    function testLaterExitDoesNotLockAnEarlierWithdrawalAgain() public {
        uint256 request = undelegate(ann, 1, 1 ether);
        seal(0);
        undelegate(ann, 1, 2999 ether);
        seal(0);
        vm.warp(block.timestamp + DELAY);
        equal("paid", withdrawn(ann, request), 1 ether);
    }

    function testSettingsWaitForBothTimeAndEpochs() public {
        schedule(2000);
        settle();
        equal("epochs alone", slashBasisPoints(), 1000);
        schedule(3000);
        vm.warp(block.timestamp + 2 * DELAY);
        seal(0);
        equal("time alone", slashBasisPoints(), 1000);
        vm.prank(governor);
        staking.offerGovernance(carl);
        vm.prank(carl);
        staking.acceptGovernance();
        settle();
        equal("both", slashBasisPoints(), 3000);
        (address current,,,,,,) = staking.settings();
        equal("governor", uint160(current), uint160(carl));
    }

    function testCancelledSettingsNeverApply() public {
        schedule(2000);
        vm.prank(governor);
        staking.cancelSettings();
        vm.warp(block.timestamp + 2 * DELAY);
        settle();
        equal("unchanged", slashBasisPoints(), 1000);
    }

    function testGovernorCannotRushEpochsOrRemoveValidators() public {
        vm.prank(governor);
        staking.requestSeal();
        seal(0);
        vm.expectRevert(abi.encodeWithSelector(Governed.SealRequestedTooSoon.selector, 13));
        vm.prank(governor);
        staking.requestSeal();
        vm.expectRevert(abi.encodeWithSelector(SystemCalled.OnlySystem.selector, governor));
        vm.prank(governor);
        staking.deactivate(new uint32[](1));
    }

    function sealWithFounders() private {
        Performance[] memory performances = new Performance[](2);
        (performances[0], performances[1]) = (Performance(1, BLOCKS, false), Performance(2, BLOCKS, false));
        seal(0, performances);
    }

    function schedule(uint16 slash) private {
        Settings memory next = rules();
        next.slashBasisPoints = slash;
        vm.prank(governor);
        staking.changeSettings(next);
    }

    function slashBasisPoints() private view returns (uint16 slash) {
        (,,,,, slash,) = staking.settings();
    }

    function power(uint32 id) private view returns (uint256) {
        return staking.voterInfo(id).power;
    }
}
