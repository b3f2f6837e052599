// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Governed} from "../../main/solidity/Governed.sol";
import {Stakes} from "../../main/solidity/Stakes.sol";
import {Staking} from "../../main/solidity/Staking.sol";
import {Performance, Settings} from "../../main/solidity/StakingTypes.sol";
import {SystemCalled} from "../../main/solidity/SystemCalled.sol";
import {Founder, Genesis, StakingFixture} from "./StakingFixture.sol";

/// @notice What validators, delegators, the governor and the node may rely on.
contract StakingTest is StakingFixture {
    function testFoundersValidateFromGenesisOn() public view {
        (uint32[] memory ids, address[] memory signers, uint32[] memory weights) = staking.electedValidators();
        equal("validators", ids.length, 2);
        equal("first", ids[0], 1);
        equal("second", ids[1], 2);
        equal("signer", uint160(signers[1]), uint160(vm.addr(0x52)));
        atMost("weights", uint256(weights[0]) + weights[1], 2 ** 31 - 1);
        equal("proportion", weights[0] / 3, weights[1]);
    }

    function testGenesisHappensOnce() public {
        install(address(staking), "v1/Staking");
        Founder[] memory founders = new Founder[](1);
        vm.expectRevert(abi.encodeWithSelector(Genesis.AlreadyInitialized.selector));
        vm.prank(SYSTEM);
        Genesis(address(staking)).initialize(rules(), founders);
    }

    function testGenesisSaysWhatIsWrongWithIt() public {
        Founder[] memory founders = new Founder[](1);
        founders[0] = Founder(ann, vm.addr(0x51), 100 ether);
        install(address(0x77), "v1/Staking");
        vm.deal(SYSTEM, 1000 ether);
        vm.expectRevert(abi.encodeWithSelector(Genesis.WrongValue.selector, 99 ether, 100 ether));
        vm.prank(SYSTEM);
        Genesis(address(0x77)).initialize{value: 99 ether}(rules(), founders);
        founders[0].owner = address(0);
        vm.expectRevert(abi.encodeWithSelector(Genesis.FounderWithoutOwner.selector, 0));
        vm.prank(SYSTEM);
        Genesis(address(0x77)).initialize{value: 100 ether}(rules(), founders);
        vm.expectRevert(abi.encodeWithSelector(Genesis.NoFounders.selector));
        vm.prank(SYSTEM);
        Genesis(address(0x77)).initialize(rules(), new Founder[](0));
    }

    function testOnlyTheNodeSealsEpochs() public {
        vm.expectRevert(abi.encodeWithSelector(SystemCalled.OnlySystem.selector, governor));
        vm.prank(governor);
        staking.sealEpoch(1, BLOCKS, new Performance[](0));
    }

    function testEpochsAreSealedInOrder() public {
        vm.expectRevert(abi.encodeWithSelector(Staking.WrongEpoch.selector, 2, 1));
        vm.prank(SYSTEM);
        staking.sealEpoch(2, BLOCKS, new Performance[](0));
    }

    function testRewardsGoByWeightAndActivity() public {
        Performance[] memory performances = new Performance[](2);
        performances[0] = Performance(2, BLOCKS, false);
        performances[1] = Performance(1, BLOCKS / 3, false); // a third of the time with three times the weight
        seal(2 ether, performances);
        atMost("ann", rewardsOf(ann, 1), 0.995 ether);
        atMost("bob", rewardsOf(bob, 2), 1.006 ether);
        atMost("left", address(staking).balance - staking.owedWei(), 2);
    }

    function testWhoIsNamedTwiceIsPaidOnce() public {
        Performance[] memory performances = new Performance[](3);
        performances[0] = Performance(1, BLOCKS, false);
        performances[1] = Performance(1, BLOCKS, false);
        performances[2] = Performance(9, BLOCKS, false); // there is no such validator
        seal(2 ether, performances);
        near("once", rewardsOf(ann, 1), 1 ether);
    }

    function testFeesThatArriveWithoutACallAreRewards() public {
        vm.deal(address(staking), address(staking).balance + 4 ether);
        seal(0);
        near("shared", rewardsOf(ann, 1) + rewardsOf(bob, 2), 4 ether);
    }

    function testWhatNobodyEarnedWaitsForTheNextEpoch() public {
        seal(5 ether, new Performance[](0));
        equal("nobody", rewardsOf(ann, 1) + rewardsOf(bob, 2), 0);
        seal(0);
        near("shared", rewardsOf(ann, 1) + rewardsOf(bob, 2), 5 ether);
    }

    function testOwnersKeepTheirCommission() public {
        vm.prank(ann);
        staking.changeCommission(1, 2000);
        delegate(carl, 1, 3000 ether);
        seal(0);
        seal(0);
        sealFor(1, 10 ether);
        near("owner", rewardsOf(ann, 1), 6 ether);
        near("delegator", rewardsOf(carl, 1), 4 ether);
        vm.prank(carl);
        uint256 claimed = staking.claimRewards(1);
        near("claimed", claimed, 4 ether);
        equal("paid", carl.balance, claimed);
        equal("left", rewardsOf(carl, 1), 0);
    }

    function testStakeComesBackAfterTheDelay() public {
        delegate(carl, 1, 50 ether);
        uint256 request = undelegate(carl, 1, 20 ether);
        uint64 time = uint64(block.timestamp) + DELAY;
        vm.expectRevert(abi.encodeWithSelector(Stakes.TooEarly.selector, request, time));
        vm.prank(carl);
        staking.withdraw(request);
        vm.warp(time);
        seal(0);
        seal(0);
        equal("paid", withdrawn(carl, request), 20 ether);
        equal("staked", stakeOf(carl, 1), 30 ether);
        vm.expectRevert(abi.encodeWithSelector(Stakes.UnknownWithdrawal.selector, request, carl));
        vm.prank(carl);
        staking.withdraw(request);
    }

    function testANewValidatorIsElectedForTheNextEpoch() public {
        uint32 id = create(carl, 0x53, 2000 ether);
        equal("id", id, 3);
        equal("now", isElected(id) ? 1 : 0, 0);
        seal(0);
        (uint32[] memory ids,,) = staking.electedValidators();
        equal("by stake", ids[1], id);
    }

    function testOnlyTheGreatestAreElectedAndTiesGoToTheOlder() public {
        Settings memory next = rules();
        next.maxValidators = 4;
        create(carl, 0x54, 2000 ether);
        create(carl, 0x55, 2000 ether);
        govern(next);
        uint32 greater = create(carl, 0x53, 1000 ether + 1);
        settle();
        equal("greater", isElected(greater) ? 1 : 0, 1);
        equal("smaller", isElected(2) ? 1 : 0, 0);
        undelegate(carl, greater, 1);
        seal(0);
        equal("older", isElected(2) ? 1 : 0, 1);
    }

    function testANewSignerSignsFromTheNextEpochOn() public {
        changeSigner(ann, 1, 0x99);
        (, address[] memory signers,) = staking.electedValidators();
        equal("now", uint160(signers[0]), uint160(vm.addr(0x51)));
        seal(0);
        (, signers,) = staking.electedValidators();
        equal("then", uint160(signers[0]), uint160(vm.addr(0x99)));
    }

    function testDelegationsAreCappedByTheOwnersStake() public {
        vm.deal(carl, 15_001 ether);
        vm.prank(carl);
        staking.delegate{value: 15_000 ether}(2);
        vm.expectRevert(abi.encodeWithSelector(Stakes.TooMuchDelegated.selector, 15_001 ether, 15_000 ether));
        vm.prank(carl);
        staking.delegate{value: 1 ether}(2);
    }

    function testAValidatorNeedsTheMinimum() public {
        vm.deal(carl, 99 ether);
        vm.expectRevert(abi.encodeWithSelector(Stakes.SelfStakeTooLow.selector, 99 ether, 100 ether));
        vm.prank(carl);
        staking.createValidator{value: 99 ether}(carl);
    }

    function testTheGovernorActsWithinBounds() public {
        Settings memory next = rules();
        next.maxValidators = 201;
        vm.expectRevert(abi.encodeWithSelector(Governed.SettingOutOfBounds.selector, "maxValidators", 201, 4, 200));
        vm.prank(governor);
        staking.changeSettings(next);
        vm.expectRevert(abi.encodeWithSelector(Governed.OnlyGovernor.selector, ann));
        vm.prank(ann);
        staking.requestSeal();
        vm.expectEmit(address(staking));
        emit Governed.EpochSealRequested();
        vm.prank(governor);
        staking.requestSeal();
    }

    function testANewGovernorMustAccept() public {
        vm.prank(governor);
        staking.offerGovernance(carl);
        vm.expectRevert(abi.encodeWithSelector(Governed.GovernanceNotOffered.selector, ann));
        vm.prank(ann);
        staking.acceptGovernance();
        vm.prank(carl);
        staking.acceptGovernance();
        vm.prank(carl);
        staking.requestSeal();
    }

    function testIfNobodyWouldBeLeftTheOldSetGoesOn() public {
        undelegate(ann, 1, 3000 ether);
        undelegate(bob, 2, 1000 ether);
        seal(1 ether);
        seal(1 ether);
        (uint32[] memory ids,,) = staking.electedValidators();
        equal("validators", ids.length, 2);
        create(carl, 0x53, 100 ether);
        seal(0);
        equal("new one", isElected(3) ? 1 : 0, 1);
        for (uint256 i = 0; i < 60 && isElected(1); i++) {
            seal(0);
        }
        seal(0);
        atMost("lost reward", 2 ether - rewardsOf(carl, 3), 100);
    }
}
