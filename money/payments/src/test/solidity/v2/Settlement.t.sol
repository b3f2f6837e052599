// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {ERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";
import {Roots} from "../../../main/solidity/v2/Roots.sol";
import {Deposits, Fixture, PaymentsV2, Pots} from "./Fixture.sol";

/// @notice This token can keep a fee from each transfer, and can block a receiver.
contract OddToken is ERC20 {
    uint8 private immutable digits;
    uint256 private immutable fee;
    address private blocked;

    constructor(uint8 digits_, uint256 fee_) ERC20("Odd", "ODD") {
        (digits, fee) = (digits_, fee_);
        _mint(msg.sender, 1000);
    }

    function setBlocked(address receiver) external {
        blocked = receiver;
    }

    function decimals() public view override returns (uint8) {
        return digits;
    }

    function _update(address from, address to, uint256 value) internal override {
        require(to != blocked, "blocked");
        super._update(from, to, value - fee);
    }
}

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

    function test_invalidTermsAreRefused() public {
        Pots.Terms[4] memory invalid = [
            Pots.Terms(address(0), DISPUTE_WINDOW, BOND),
            Pots.Terms(ALICE, 0, BOND),
            Pots.Terms(ALICE, 6 hours + 1, BOND),
            Pots.Terms(ALICE, DISPUTE_WINDOW, 0)
        ];
        for (uint256 i = 0; i < invalid.length; i++) {
            refused(abi.encodeCall(payments.open, ("second", ALICE, invalid[i])), Pots.InvalidTerms.selector);
        }
        refused(abi.encodeCall(payments.open, ("second", address(0), Pots.Terms(ALICE, 1, 1))), Pots.InvalidTerms.selector);
    }

    function test_tokensWithOtherDecimalsOrAFeeAreRefused() public {
        OddToken wide = new OddToken(18, 0);
        vm.expectRevert(abi.encodePacked(PaymentsV2.NotSixDecimals.selector));
        this.paymentsFor(wide);

        useToken(new OddToken(6, 1));
        refused(abi.encodeCall(payments.deposit, (zone, ALICE, 10)), Pots.TransferShort.selector);
    }

    function test_aBlockedChallengerCannotKeepItsDisputeOpen() public {
        OddToken token = new OddToken(6, 0);
        useToken(token);
        payments.post(zone, "root", 0);
        payments.dispute(zone, "root", "");
        token.setBlocked(address(this));

        payments.resolve(zone, "root", true);
        payments.post(zone, "next", 0);

        token.setBlocked(ALICE);
        payments.collectBonds(address(this));
        payments.collectBonds(address(this));
        equal("tokens", token.balanceOf(address(this)), 1000);
    }

    function test_aReleaseDoesNotPayALaterRequest() public {
        requestWithdrawal(ALICE, 5_000);
        pass(23 hours);
        payments.withdraw(zone, ALICE);
        requestWithdrawal(ALICE, 5_000);
        refused(abi.encodeCall(payments.release, (zone, ALICE, 5_000)), Deposits.RequestHasGrown.selector);
    }

    function test_aPeriodEndIsNeitherInTheFutureNorBeforeTheLastOne() public {
        bytes32 root = rootOf(finalize(OPERATOR, EARNED, 100));
        refused(abi.encodeCall(payments.post, (zone, root, 0)), Roots.PeriodEndFell.selector);
        refused(abi.encodeCall(payments.post, (zone, "next", 0)), Roots.PeriodEndFell.selector);
        refused(abi.encodeCall(payments.post, (zone, root, uint40(block.timestamp + 301))), Roots.PeriodNotOver.selector);
        payments.setSettler(zone, address(this), true);
        payments.post(zone, "next", 0);
    }

    function useToken(OddToken token) private {
        payments = paymentsFor(token);
        token.approve(address(payments), 1000);
        zone = payments.open("zone", address(this), Pots.Terms(address(this), DISPUTE_WINDOW, BOND));
    }

    function paymentsFor(OddToken token) public returns (PaymentsV2) {
        return PaymentsV2(deploy("src/main/resources/net/statemesh/payments/contract/PaymentsV2.json", abi.encode(token)));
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
