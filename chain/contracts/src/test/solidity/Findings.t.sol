// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Governed} from "../../main/solidity/Governed.sol";
import {Stakes} from "../../main/solidity/Stakes.sol";
import {Performance, Settings} from "../../main/solidity/StakingTypes.sol";
import {StakingFixture} from "./StakingFixture.sol";

/// @notice What went wrong in other staking systems, as public reports say, tried here. Each test names its report.
contract FindingsTest is StakingFixture {
    /// @notice casper-network/casper-node pull 618: stake on its way out escaped the slashing.
    function testStakeOnItsWayOutIsSlashed() public {
        delegate(carl, 1, 100 ether);
        uint256 request = undelegate(carl, 1, 40 ether);
        sealWithCulprit(1);
        uint256 later = undelegate(carl, 1, 60 ether);
        vm.warp(block.timestamp + DELAY);
        equal("before", withdrawn(carl, request), 36 ether);
        equal("after", withdrawn(carl, later), 54 ether);
        equal("burned", address(0).balance, 10 ether);
    }

    /// @notice cosmos/cosmos-economics issue 24: misbehaving late to hurt those who are gone. Whoever waited long enough is free, collected or not.
    function testStakeWhoseDelayIsOverIsFree() public {
        delegate(carl, 1, 100 ether);
        uint256 request = undelegate(carl, 1, 100 ether);
        settle();
        vm.warp(block.timestamp + DELAY);
        sealWithCulprit(1);
        equal("paid", withdrawn(carl, request), 100 ether);
    }

    /// @notice Fantom-foundation/opera-sfc pull 38: minimum and cap kept the stake of deactivated validators locked.
    function testLimitsLockNobodyInOnceAValidatorHasEnded() public {
        delegate(carl, 2, 15_000 ether);
        sealWithCulprit(2);
        undelegate(bob, 2, 999 ether);
        undelegate(bob, 2, 1 ether);
        undelegate(carl, 2, 15_000 ether);
    }

    /// @notice AudiusProject/apps pull 561: a delegator could lock a validator and all who back it.
    function testDelegatorsCannotKeepAnOwnerFromLeaving() public {
        delegate(carl, 2, 15_000 ether);
        vm.expectRevert(abi.encodeWithSelector(Stakes.TooMuchDelegated.selector, 15_000 ether, 14_985 ether));
        vm.prank(bob);
        staking.undelegate(2, 1 ether);
        undelegate(bob, 2, 1000 ether);
        settle();
        equal("elected", isElected(2) ? 1 : 0, 0);
        undelegate(carl, 2, 15_000 ether);
    }

    /// @notice imua-xyz/imuachain issue 59, razor-network/oracle-node issue 682: after all stake of a running validator had left, a division by zero stopped the chain.
    function testAllStakeOfARunningValidatorMayLeave() public {
        undelegate(bob, 2, 1000 ether);
        seal(4 ether);
        near("the others", rewardsOf(ann, 1), 3 ether);
        equal("who left", rewardsOf(bob, 2), 0);
        settle();
        near("its part comes later", rewardsOf(ann, 1), 4 ether);
    }

    /// @notice terra-money/alliance issue 68: after everything had left, nobody could come back.
    function testAnOwnerMayComeBack() public {
        undelegate(bob, 2, 1000 ether);
        seal(0);
        vm.deal(carl, 1 ether);
        vm.expectRevert(abi.encodeWithSelector(Stakes.ValidatorLeft.selector, 2));
        vm.prank(carl);
        staking.delegate{value: 1 ether}(2);
        delegate(bob, 2, 200 ether);
        seal(0);
        equal("elected", isElected(2) ? 1 : 0, 1);
    }

    /// @notice MystenLabs/sui issue 3774: delegations of an earlier term were paid for epochs in which the validator was not there.
    function testNothingIsEarnedWhileTheOwnerIsAway() public {
        delegate(carl, 2, 1000 ether);
        undelegate(bob, 2, 1000 ether);
        settle();
        seal(10 ether);
        equal("away", rewardsOf(carl, 2), 0);
        delegate(bob, 2, 1000 ether);
        settle();
        seal(10 ether);
        near("back", rewardsOf(carl, 2), 2 ether);
    }

    /// @notice Kwenta/token issue 115: with borrowed money, staked just before rewards were shared and taken out just after, one got most of them.
    function testStakeOfTheLastMinuteEarnsNothing() public {
        delegate(carl, 1, 3000 ether);
        seal(4 ether);
        equal("carl", rewardsOf(carl, 1), 0);
        near("ann", rewardsOf(ann, 1), 3 ether);
        undelegate(carl, 1, 3000 ether);
        seal(7 ether);
        equal("nor does it earn after it has left", rewardsOf(carl, 1), 0);
    }

    /// @notice Galxe/gravity-audit issue 578: the delay in force at the withdrawal counted, so that the governor could hold stake for ever.
    function testALongerDelayDoesNotHoldWhoIsLeavingAlready() public {
        uint256 request = undelegate(ann, 1, 1 ether);
        Settings memory next = rules();
        next.withdrawalDelaySeconds = 60 days;
        govern(next);
        equal("paid", withdrawn(ann, request), 1 ether);
    }

    /// @notice Galxe/gravity-audit issue 207: a delay of almost nothing let double signers get out before the proof came in.
    function testTheDelayIsNeverShorterThanAtGenesis() public {
        Settings memory next = rules();
        next.withdrawalDelaySeconds = DELAY - 1;
        vm.expectRevert(
            abi.encodeWithSelector(
                Governed.SettingOutOfBounds.selector, "withdrawalDelaySeconds", DELAY - 1, DELAY, 60 days
            )
        );
        vm.prank(governor);
        staking.changeSettings(next);
    }

    /// @notice imua-xyz/imuachain pull 408: with another key, a validator came back after it had been ended for double signing.
    function testWhoSignedTwiceStaysOutWhateverItsKey() public {
        sealWithCulprit(2);
        vm.expectRevert(abi.encodeWithSelector(Stakes.ValidatorEnded.selector, 2));
        changeSigner(bob, 2, 0x99);
        vm.deal(bob, 2000 ether);
        vm.expectRevert(abi.encodeWithSelector(Stakes.ValidatorEnded.selector, 2));
        vm.prank(bob);
        staking.delegate{value: 1000 ether}(2);
        vm.expectRevert(abi.encodeWithSelector(Stakes.SignerTaken.selector, vm.addr(0x52), 2));
        vm.prank(bob);
        staking.createValidator{value: 1000 ether}(vm.addr(0x52));
    }

    /// @notice bnb-chain/bsc-genesis-contract pull 664: after a change of keys the old key's offence did not end the validator.
    function testAnOffenceOfTheOldKeyEndsTheValidator() public {
        changeSigner(bob, 2, 0x99);
        seal(0);
        sealWithCulprit(2);
        equal("elected", isElected(2) ? 1 : 0, 0);
    }

    /// @notice A report on the Cosmos SDK's slashing of redelegations: one offence could cost the same stake twice.
    function testOneOffenceIsPaidForOnce() public {
        sealWithCulprit(2);
        Performance[] memory performances = new Performance[](3);
        performances[0] = Performance(2, BLOCKS, true);
        performances[1] = Performance(2, BLOCKS, true);
        performances[2] = Performance(77, BLOCKS, true); // there is no such validator
        seal(0, performances);
        uint256 request = undelegate(bob, 2, 1000 ether);
        vm.warp(block.timestamp + DELAY);
        equal("paid", withdrawn(bob, request), 900 ether);
        equal("the next validator is not born ended", create(carl, 0x53, 100 ether), 3);
    }

    /// @notice sherlock-audit/2023-06-tokemak-judging issue 168: rewards too small for the stake were rounded to nothing and lost.
    function testSmallRewardsAddUp() public {
        delegate(ann, 1, 1_000_000 ether);
        seal(0);
        for (uint256 i = 0; i < 50; i++) {
            seal(3);
        }
        atMost("lost", 150 - rewardsOf(ann, 1) - rewardsOf(bob, 2), 3);
    }

    /// @notice ProvableHQ/snarkVM pull 2354 asks for a delay: an owner could take everything just before rewards are shared.
    function testAHigherCommissionIsKnownAWholeEpochAhead() public {
        delegate(carl, 1, 3000 ether);
        seal(0);
        vm.prank(ann);
        staking.changeCommission(1, 3000);
        sealFor(1, 6 ether);
        near("this epoch", rewardsOf(carl, 1), 3 ether);
        sealFor(1, 6 ether);
        near("the next", rewardsOf(carl, 1), 6 ether);
        sealFor(1, 6 ether);
        near("then", rewardsOf(carl, 1), 8.1 ether);
    }

    /// @notice PufferFinance/PufferPool issue 154: somebody else's key could be registered to keep its owner out. Nobody holds more than one that has never signed.
    function testNobodyUsesUpOthersKeys() public {
        changeSigner(bob, 2, 0x53);
        changeSigner(bob, 2, 0x54);
        equal("id", create(carl, 0x53, 100 ether), 3);
        vm.expectRevert(abi.encodeWithSelector(Stakes.SignerTaken.selector, vm.addr(0x52), 2));
        changeSigner(carl, 3, 0x52); // it signs in this epoch
        changeSigner(bob, 2, 0x52);
    }

    /// @notice A penalty rounded down is none for a single wei.
    function testNobodyEscapesWeiByWei() public {
        sealWithCulprit(2);
        uint256 request = undelegate(bob, 2, 1);
        vm.warp(block.timestamp + DELAY);
        equal("paid", withdrawn(bob, request), 0);
    }

    /// @notice opengsn/gsn pull 68, Uniswap/v3-staker pull 63: money went out before the books said so.
    function testNobodyIsPaidTwice() public {
        Greedy greedy = new Greedy(staking);
        delegate(address(greedy), 1, 100 ether);
        uint256 request = undelegate(address(greedy), 1, 40 ether);
        vm.warp(block.timestamp + DELAY);
        settle();
        greedy.start(request);
        equal("paid", address(greedy).balance, 40 ether);
        equal("refused", greedy.refusals(), 1);
    }
}

/// @notice Asks for the same money once more while it is being paid.
contract Greedy {
    Stakes private immutable staking;
    uint256 private request;
    uint256 public refusals;

    constructor(Stakes staking_) {
        staking = staking_;
    }

    receive() external payable {
        try staking.withdraw(request) {}
        catch {
            refusals++;
        }
    }

    function start(uint256 request_) external {
        request = request_;
        staking.withdraw(request_);
    }
}
