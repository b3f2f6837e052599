// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {PaymentsV2} from "../../../main/solidity/v2/PaymentsV2.sol";
import {Roots} from "../../../main/solidity/v2/Roots.sol";
import {Deposits, Fixture, Pots} from "./Fixture.sol";

/// @notice Each test is named after a dishonest party in the table of docs/money/settlement.md, and shows exactly what that party gains.
contract BoundsTest is Fixture {
    uint256 private constant ALICE_KEY = 1;
    uint256 private constant BOB_KEY = 2;
    uint64 private constant DEPOSIT = 1_000_000;
    uint64 private constant LIMIT = 1_000;
    address private constant OPERATOR = address(0x0b);
    address private constant THIEF = address(0x7e);

    address private alice = vm.addr(ALICE_KEY);
    address private bob = vm.addr(BOB_KEY);

    function setUp() public override {
        super.setUp();
        payments.deposit(zone, alice, DEPOSIT);
        setLimit(alice, LIMIT);
    }

    function test_zone_takesOnlyTheLimitForTheElapsedTime() public {
        pass(10 hours);
        charge(alice, ALL);
        charge(alice, ALL);
        redeem(finalize(THIEF, EARNED, ALL));
        equal("taken", coin.balanceOf(THIEF), 10 * LIMIT);
    }

    function test_zone_takesAtMost36HoursAtOnce() public {
        pass(365 days);
        charge(alice, ALL);
        equal("taken", pool(), 36 * LIMIT);
    }

    function test_zone_takesNothingWithoutALimit() public {
        payments.deposit(zone, OPERATOR, DEPOSIT);
        pass(365 days);
        charge(OPERATOR, ALL);
        equal("taken", pool(), 0);
    }

    function test_zone_takesNothingForTheTimeInWhichAWalletWasEmpty() public {
        setLimit(OPERATOR, LIMIT);
        pass(365 days);
        payments.deposit(zone, OPERATOR, DEPOSIT);
        charge(OPERATOR, ALL);
        equal("taken", pool(), 0);
    }

    function test_zone_gainsNoShareOfThePotByDepositing() public {
        payments.deposit(zone, THIEF, 1);
        pass(10 hours);
        charge(alice, ALL);
        redeem(finalize(THIEF, REFUNDED, ALL));
        requestWithdrawal(THIEF, ALL);
        payments.release(zone, THIEF, ALL);
        equal("received", coin.balanceOf(THIEF), 1);
    }

    function test_zone_chargesNothingForTheNoticePeriod() public {
        pass(5 hours);
        requestWithdrawal(alice, ALL);
        pass(23 hours);
        charge(alice, ALL);
        vm.prank(alice);
        payments.withdraw(zone, alice);
        equal("received", coin.balanceOf(alice), DEPOSIT - 5 * LIMIT);
    }

    function test_silentZone_cannotKeepAWithdrawal() public {
        pass(5 hours);
        requestWithdrawal(alice, ALL);
        pass(23 hours);
        vm.prank(alice);
        payments.withdraw(zone, alice);
        equal("received", coin.balanceOf(alice), DEPOSIT);
    }

    function test_silentZone_cannotKeepEarningsOrWhatItHeldBack() public {
        pass(10 hours);
        charge(alice, 900);
        Entry memory earned = finalize(OPERATOR, EARNED, 600);
        Entry memory held = post(OPERATOR, HELD, 900);
        pass(2 days);
        redeem(earned);
        redeem(held);
        equal("received", coin.balanceOf(OPERATOR), 900);
    }

    function test_silentZone_cannotKeepWhatItHeldBackByWithholdingItsLastLeaves() public {
        pass(10 hours);
        charge(alice, 900);
        Entry memory held = finalize(OPERATOR, HELD, 900);
        payments.post(zone, bytes32("nobody has these leaves"), uint40(block.timestamp));
        pass(7 days);
        redeem(held);
        equal("received", coin.balanceOf(OPERATOR), 900);
    }

    function test_redirectingZone_takesOnlyUnclaimedEarnings() public {
        pass(10 hours);
        charge(alice, 900);
        redeem(finalize(OPERATOR, EARNED, 600));
        Entry memory unclaimed = finalize(OPERATOR, EARNED, 900);
        redeem(finalize(THIEF, EARNED, ALL));
        refused(redemption(unclaimed), PaymentsV2.PoolEmpty.selector);
        equal("taken", coin.balanceOf(THIEF), 300);
        equal("kept", coin.balanceOf(OPERATOR), 600);
    }

    function test_stolenSettlerKey_stopsPayingWhenItIsReplaced() public {
        pass(1 hours);
        charge(alice, ALL);
        Entry memory loot = finalize(THIEF, EARNED, ALL);
        redeem(loot);
        payments.dispute(zone, rootOf(post(THIEF, EARNED, 1)), "The thief tries to block the next root.");

        payments.setSettler(zone, address(this), true);

        charge(alice, LIMIT + 400);
        refused(redemption(loot), Roots.InvalidProof.selector);
        redeem(finalize(OPERATOR, EARNED, 400));
        equal("taken", coin.balanceOf(THIEF), LIMIT);
        equal("settled afterwards", coin.balanceOf(OPERATOR), 400);
    }

    function test_arbiter_takesOnlyTheBond() public {
        bytes32 root = rootOf(post(THIEF, EARNED, ALL));
        disputeAsAlice(root);
        uint256 before = coin.balanceOf(address(this));
        payments.resolve(zone, root, false);
        refused(abi.encodeCall(payments.resolve, (zone, root, false)), Roots.NotDisputed.selector);
        equal("taken", coin.balanceOf(address(this)) - before, BOND);
    }

    function test_arbiter_cannotBlockThePotOrKeepTheBondBySilence() public {
        Entry memory leaf = post(OPERATOR, EARNED, 100);
        disputeAsAlice(rootOf(leaf));
        pass(DISPUTE_WINDOW + 1 days - 1);
        refused(abi.encodeCall(payments.expireDispute, (zone, rootOf(leaf))), Roots.ArbiterHasTime.selector);
        pass(1);
        refused(abi.encodeCall(payments.resolve, (zone, rootOf(leaf), false)), Roots.ArbiterTooLate.selector);
        payments.expireDispute(zone, rootOf(leaf));
        equal("bond", coin.balanceOf(alice), BOND);
        refused(redemption(leaf), Roots.InvalidProof.selector);

        charge(alice, 100);
        payments.post(zone, rootOf(leaf), uint40(block.timestamp));
        pass(DISPUTE_WINDOW);
        redeem(leaf);
        equal("received", coin.balanceOf(OPERATOR), 100);
    }

    function test_arbiter_isReplacedOnlyAfterAWeekAndNotInAnOpenDispute() public {
        payments.announceArbiter(zone, bob);
        pass(7 days - 1);
        bytes32 earlier = rootOf(post(THIEF, EARNED, ALL));
        disputeAsAlice(earlier);
        pass(1);
        vm.prank(bob);
        refused(abi.encodeCall(payments.resolve, (zone, earlier, false)), Pots.WrongSender.selector);
        payments.resolve(zone, earlier, true);

        bytes32 later = rootOf(post(OPERATOR, EARNED, 100));
        disputeAsAlice(later);
        refused(abi.encodeCall(payments.resolve, (zone, later, true)), Pots.WrongSender.selector);
        vm.prank(bob);
        payments.resolve(zone, later, false);
        pass(DISPUTE_WINDOW);
        equal("last final root", uint256(payments.lastFinal(zone)), uint256(later));
    }

    function test_relay_cannotChangeADepositOrKeepItForLater() public {
        coin.transfer(bob, DEPOSIT);
        Deposits.Authorization memory signed = signDeposit(BOB_KEY, DEPOSIT, LIMIT);
        bytes4 forged = bytes4(keccak256("ERC3009InvalidSignature()"));
        refused(depositOfBob(zone, 2 * LIMIT, signed), forged);
        refused(depositOfBob(payments.open("other", THIEF, Pots.Terms(THIEF, 1, 1)), LIMIT, signed), forged);
        pass(30 minutes);
        refused(depositOfBob(zone, LIMIT, signed), bytes4(keccak256("ERC3009InvalidAuthorizationTime(uint256,uint256)")));
    }

    function test_relay_cannotRepeatALimitOrKeepItForLater() public {
        bytes memory first = signedLimit(2 * LIMIT, block.timestamp + 1 hours);
        (bool succeeded,) = address(payments).call(first);
        require(succeeded, "the signed limit was refused");
        equal("limit", payments.accountOf(zone, alice).hourlyLimit, 2 * LIMIT);
        refused(first, Deposits.InvalidSignature.selector);
        refused(signedLimit(3 * LIMIT, block.timestamp + 1 hours + 1), Deposits.OutsideSignatureValidity.selector);
        refused(signedLimit(3 * LIMIT, block.timestamp - 1), Deposits.OutsideSignatureValidity.selector);

        bytes memory withheld = signedLimit(3 * LIMIT, block.timestamp + 1 hours);
        setLimit(alice, 0);
        refused(withheld, Deposits.InvalidSignature.selector);
    }

    function test_console_hidesOnlyAFirstLimitOfOneDepositPerDay() public {
        coin.transfer(bob, 2 * DEPOSIT);
        uint64 highest = DEPOSIT / 24;
        refused(depositOfBob(zone, highest + 1, signDeposit(BOB_KEY, DEPOSIT, highest + 1)), Deposits.LimitTooHighForDeposit.selector);
        payments.depositWithAuthorization(zone, bob, DEPOSIT, highest, signDeposit(BOB_KEY, DEPOSIT, highest));
        equal("limit", payments.accountOf(zone, bob).hourlyLimit, highest);
        setLimit(bob, 0);
        refused(depositOfBob(zone, highest, signDeposit(BOB_KEY, DEPOSIT, highest)), Deposits.NotTheCurrentLimit.selector);
    }

    function test_customer_cannotEscapeAChargeByLeavingOrDisputing() public {
        pass(10 hours);
        disputeAsAlice(rootOf(post(OPERATOR, EARNED, 100)));
        setLimit(alice, 0);
        requestWithdrawal(alice, ALL);
        pass(23 hours - 1);
        vm.prank(alice);
        refused(abi.encodeCall(payments.withdraw, (zone, alice)), Deposits.WithdrawalNotDue.selector);
        charge(alice, 10 * LIMIT);
        equal("charged", pool(), 10 * LIMIT);
    }

    function test_customer_cannotRaiseARequestThatIsAlreadyDue() public {
        requestWithdrawal(alice, 1);
        pass(23 hours);
        requestWithdrawal(alice, ALL);
        vm.prank(alice);
        refused(abi.encodeCall(payments.withdraw, (zone, alice)), Deposits.WithdrawalNotDue.selector);
    }

    function test_customer_cannotRaiseARequestJustBeforeTheSettlerPaysIt() public {
        requestWithdrawal(alice, 1);
        requestWithdrawal(alice, ALL);
        refused(abi.encodeCall(payments.release, (zone, alice, 1)), Deposits.RequestHasGrown.selector);
    }

    function test_customer_cannotEscapeUsageUnderALoweredLimit() public {
        pass(12 hours);
        setLimit(alice, LIMIT / 10);
        pass(12 hours);
        charge(alice, ALL);
        equal("charged", pool(), 12 * LIMIT + 12 * LIMIT / 10);
    }

    function test_customer_cannotRoundTheAllowanceAway() public {
        for (uint256 second = 0; second < 36; second++) {
            pass(1);
            setLimit(alice, LIMIT);
        }
        equal("allowance", payments.allowanceOf(zone, alice), LIMIT / 100);
    }

    function test_operator_cannotClaimTwiceOrTakeWhatIsHeldBack() public {
        pass(10 hours);
        charge(alice, 900);
        Entry memory earned = finalize(OPERATOR, EARNED, 600);
        Entry memory held = finalize(OPERATOR, HELD, 900);
        redeem(earned);
        refused(redemption(earned), PaymentsV2.NothingDue.selector);

        pass(1 days);
        Entry memory credit = post(alice, REFUNDED, 300);
        payments.dispute(zone, rootOf(credit), "The operator delays the refund.");
        pass(DISPUTE_WINDOW + 1 days - 1);
        refused(redemption(held), PaymentsV2.StillHeld.selector);
        payments.resolve(zone, rootOf(credit), false);
        pass(5 days);
        payments.post(zone, rootOf(credit), uint40(block.timestamp));
        pass(7 days - 1);
        refused(redemption(held), PaymentsV2.StillHeld.selector);

        redeem(credit);
        redeem(credit);
        equal("balance", balanceOf(alice), DEPOSIT - 600);
        equal("received", coin.balanceOf(OPERATOR), 600);
    }

    function test_stranger_canRedeemOnlyFinalLeaves() public {
        pass(1 hours);
        charge(alice, 100);
        Entry memory earned = post(OPERATOR, EARNED, 100);
        refused(redemption(earned), Roots.InvalidProof.selector);
        pass(DISPUTE_WINDOW);
        refused(redemption(Entry(THIEF, EARNED, 100, earned.sibling)), Roots.InvalidProof.selector);
        vm.prank(THIEF);
        payments.claim(zone, OPERATOR, 100, proofOf(earned));
        equal("received", coin.balanceOf(OPERATOR), 100);
    }

    function test_stranger_hasNoRoleOfTheZone() public {
        bytes[5] memory calls = [
            abi.encodeCall(payments.post, (zone, bytes32("root"), 0)),
            abi.encodeCall(payments.charge, (zone, charges(alice, ALL))),
            abi.encodeCall(payments.setSettler, (zone, THIEF, true)),
            abi.encodeCall(payments.announceArbiter, (zone, THIEF)),
            abi.encodeCall(payments.release, (zone, alice, ALL))
        ];
        for (uint256 i = 0; i < calls.length; i++) {
            vm.prank(THIEF);
            refused(calls[i], Pots.WrongSender.selector);
        }
    }

    function disputeAsAlice(bytes32 root) private {
        coin.transfer(alice, BOND);
        vm.prank(alice);
        coin.approve(address(payments), BOND);
        vm.prank(alice);
        payments.dispute(zone, root, "The total is too high.");
    }

    function depositOfBob(bytes32 into, uint64 hourlyLimit, Deposits.Authorization memory signed) private view returns (bytes memory) {
        return abi.encodeCall(payments.depositWithAuthorization, (into, bob, DEPOSIT, hourlyLimit, signed));
    }

    function signedLimit(uint64 hourlyLimit, uint256 deadline) private view returns (bytes memory) {
        bytes32 typeHash = keccak256("Limit(bytes32 zone,address wallet,uint64 microDollarsPerHour,uint256 nonce,uint256 deadline)");
        bytes32 message = keccak256(abi.encode(typeHash, zone, alice, hourlyLimit, payments.nonces(alice), deadline));
        (uint8 v, bytes32 r, bytes32 s) = vm.sign(ALICE_KEY, typed("StateMesh Payments V2", address(payments), message));
        return abi.encodeCall(payments.setLimit, (zone, alice, hourlyLimit, deadline, abi.encodePacked(r, s, v)));
    }
}
