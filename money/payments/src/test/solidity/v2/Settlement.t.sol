// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Roots} from "../../../main/solidity/v2/Roots.sol";
import {Deposits, Fixture, Pots} from "./Fixture.sol";

/// @notice These tests cover an honest zone, and mistakes that must change nothing.
contract SettlementTest is Fixture {
    address private constant ALICE = address(0xa1);
    address private constant OPERATOR = address(0x0b);

    function setUp() public override {
        super.setUp();
        payments.deposit(zone, ALICE, 10_000);
        setLimit(ALICE, 100);
        pass(10 hours);
    }

    function test_oneTransactionChargesAndPosts() public {
        Entry memory earned = entry(OPERATOR, EARNED, 700);
        bytes[] memory calls = new bytes[](2);
        calls[0] = abi.encodeCall(payments.charge, (zone, charges(ALICE, 700)));
        calls[1] = abi.encodeCall(payments.post, (zone, rootOf(earned), 0));
        payments.multicall(calls);
        charge(ALICE, 700);
        pass(DISPUTE_WINDOW);
        redeem(earned);
        equal("earned", coin.balanceOf(OPERATOR), 700);
        equal("balance", balanceOf(ALICE), 9_300);
    }

    function test_aClaimAboveThePoolIsCompletedLater() public {
        charge(ALICE, 300);
        Entry memory earned = finalize(OPERATOR, EARNED, 700);
        redeem(earned);
        equal("first part", coin.balanceOf(OPERATOR), 300);
        charge(ALICE, 900);
        redeem(earned);
        equal("both parts", coin.balanceOf(OPERATOR), 700);
    }

    function test_aRoutineChangeOfTheSettlerKeepsTheRoots() public {
        charge(ALICE, 700);
        Entry memory earned = finalize(OPERATOR, EARNED, 700);
        payments.setSettler(zone, address(0x5e), false);
        redeem(earned);
        equal("earned", coin.balanceOf(OPERATOR), 700);
    }

    function test_aDepositAfterTheLastChargeIsNotWithdrawnWithTheOldRequest() public {
        requestWithdrawal(ALICE, ALL);
        charge(ALICE, 700);
        payments.deposit(zone, ALICE, 500);
        payments.release(zone, ALICE, 10_000);
        equal("withdrawn", coin.balanceOf(ALICE), 9_300);
        equal("balance", balanceOf(ALICE), 500);
    }

    function test_aSmallerRequestKeepsItsDateAndZeroCancelsIt() public {
        requestWithdrawal(ALICE, 5_000);
        uint256 due = block.timestamp + 23 hours;
        pass(1 hours);
        requestWithdrawal(ALICE, 4_000);
        equal("due", payments.accountOf(zone, ALICE).payableAt, due);
        requestWithdrawal(ALICE, 0);
        refused(abi.encodeCall(payments.release, (zone, ALICE, ALL)), Deposits.NoWithdrawalRequested.selector);
    }

    function test_anUpheldDisputeRejectsTheRootAndKeepsTheEarlierOne() public {
        bytes32 earlier = rootOf(finalize(OPERATOR, EARNED, 100));
        bytes32 root = rootOf(post(OPERATOR, EARNED, ALL));
        refused(abi.encodeCall(payments.object, (zone, root, "")), Roots.NotDisputed.selector);
        payments.dispute(zone, root, "This reason is a sham.");
        vm.expectEmit(address(payments));
        emit Roots.Objected(zone, root, address(this), "The total is too high.");
        payments.object(zone, root, "The total is too high.");
        pass(DISPUTE_WINDOW);
        refused(abi.encodeCall(payments.post, (zone, bytes32("next"), 0)), Roots.PreviousRootPending.selector);

        payments.resolve(zone, root, true);

        equal("last final root", uint256(payments.lastFinal(zone)), uint256(earlier));
        equal("tokens without the bond", coin.balanceOf(address(payments)), 10_000);
        refused(abi.encodeCall(payments.post, (zone, root, 0)), Roots.RootNotAccepted.selector);
        refused(abi.encodeCall(payments.dispute, (zone, earlier, "")), Roots.RootNotPending.selector);
    }

    function test_unknownPotsInvalidWalletsAndAmountsBeyondALedgerAreRefused() public {
        refused(abi.encodeCall(payments.deposit, (bytes32("unknown"), ALICE, 1)), Pots.UnknownPot.selector);
        refused(abi.encodeCall(payments.deposit, (zone, address(payments), 1)), Deposits.InvalidWallet.selector);
        refused(abi.encodeCall(payments.deposit, (zone, ALICE, uint64(type(int64).max))), Deposits.InvalidAmount.selector);
        vm.prank(ALICE);
        refused(abi.encodeCall(payments.setLimit, (zone, ALICE, ALL, 0, "")), Deposits.InvalidAmount.selector);
        charge(ALICE, 700);
        refused(redemption(finalize(address(payments), EARNED, 700)), Deposits.InvalidWallet.selector);
    }
}
