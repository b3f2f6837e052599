// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Pausable} from "@openzeppelin/contracts/utils/Pausable.sol";
import {Windows} from "../../main/solidity/Windows.sol";
import {Committee, Fixture, Gateway, QuirkyToken, Vault} from "./Fixture.sol";

/// @notice The first tests are named after public bridge incidents. The KelpDAO incident is off chain, and is in KelpDaoTest.
contract VaultTest is Fixture {
    address private constant MINTER = address(0xb1);

    function setUp() public override {
        super.setUp();
        vault.connect(MINTER);
        vault.deposit(HOME, USER, 1000, 0);
        vault.deposit(HOME, USER, 1000, 0);
    }

    function test_Poly_aUsersMessageCannotAdministerTheBridge() public {
        Committee.Policy memory hostile = policy(2, 6, 4);
        bytes memory signatures = attest(Gateway.Transfer(0, address(vault), 5, keccak256(abi.encode(hostile))), QUORUM);
        vm.expectPartialRevert(Committee.NotAnAttester.selector);
        vault.reconfigure(hostile, signatures);
        vault.pause();
        vm.expectPartialRevert(Committee.NotAnAttester.selector);
        vault.resume(signatures);
        vm.expectPartialRevert(Gateway.CannotConnect.selector);
        vault.connect(USER);
    }

    function test_Qubit_aDepositCountsOnlyIfItArrived(uint8 fee) public {
        token.configure(100 - fee % 100, address(0));
        vm.expectPartialRevert(Vault.TransferShort.selector);
        vault.deposit(HOME, USER, 5, 0);
    }

    function test_Wormhole_everyInputOfTheVerificationIsChecked() public {
        Gateway.Transfer memory genuine = transfer(0, 5);
        bytes[9] memory forged = [
            attest(genuine, 0x47),
            attest(transfer(1, 5), QUORUM),
            attest(transfer(0, 6), QUORUM),
            attest(Gateway.Transfer(0, address(0xa2), 5, 0), QUORUM),
            attest(Gateway.Transfer(0, USER, 5, "zone"), QUORUM),
            sign(vault, message(HOME + 1, MINTER, genuine), QUORUM),
            sign(vault, message(HOME, USER, genuine), QUORUM),
            sign(Gateway(MINTER), message(HOME, MINTER, genuine), QUORUM),
            attest(genuine, QUORUM)
        ];
        for (uint256 i = 0; i < forged.length; i++) {
            if (i == 8) vm.chainId(5);
            vm.expectPartialRevert(Committee.NotAnAttester.selector);
            vault.complete(genuine, forged[i]);
        }
    }

    function test_Ronin2022_formerKeysExpireAndNoOperatorHoldsTwo() public {
        reconfigure(policy(2, 6, 4));
        rejects(Committee.NotAnAttester.selector, 0, 5, QUORUM);
        Committee.Policy memory shared = policy(0, 6, 4);
        shared.operators[5] = shared.operators[0];
        vm.expectPartialRevert(Committee.SharedOperator.selector);
        this.newVault(shared, address(token));
    }

    function test_Harmony_aThresholdBelowTwoThirdsIsRejected() public {
        for (uint256 count = 1; count <= 8; count++) {
            for (uint8 threshold = 0; threshold < count; threshold++) {
                Committee.Policy memory rules = policy(0, count, threshold);
                if (3 * threshold < 2 * count) vm.expectPartialRevert(Committee.UnsafeThreshold.selector);
                this.newVault(rules, address(token));
            }
        }
    }

    function test_Nomad_anEmptyProofIsNeverValid() public {
        rejects(Committee.NoQuorum.selector, 0, 5, 0);
        reconfigure(policy(0, 6, 4));
        rejects(Committee.NoQuorum.selector, 0, 0, 0);
    }

    function test_Multichain_noOperatorIsIndispensable() public {
        uint8[3] memory withoutTwo = [0x3c, 0x33, 0x0f];
        for (uint64 i = 0; i < 3; i++) {
            complete(i, 5, withoutTwo[i]);
        }
        Committee.Policy memory unanimous = policy(0, 6, 6);
        vm.expectPartialRevert(Committee.UnsafeThreshold.selector);
        this.newVault(unanimous, address(token));
    }

    function test_Ronin2024_everyConfigurationSetsTheThresholdAndTheCaps() public {
        equal("first threshold", vault.threshold(), 4);
        Committee.Policy memory next = policy(0, 7, 5);
        next.limits.perTransfer = 600;
        reconfigure(next);
        rejects(Committee.NoQuorum.selector, 0, 5, 1);
        rejects(Committee.NoQuorum.selector, 0, 5, QUORUM);
        rejects(Gateway.AmountOutOfRange.selector, 0, 601, 0x1f);
        next.limits.daily = 0;
        vm.expectPartialRevert(Committee.InvalidLimits.selector);
        this.newVault(next, address(token));
    }

    function testFuzz_anIdIsPaidOnceEvenAfterARotation(uint32 id) public {
        complete(id, 5, QUORUM);
        reconfigure(policy(2, 6, 4));
        rejects(Gateway.AlreadyCompleted.selector, id, 5, 0xf0);
        equal("paid", token.balanceOf(USER), 5e12);
        equal("next", vault.nextIncomplete(id), uint256(id) + 1);
    }

    function test_aSignerCountsOnce() public {
        bytes memory two = attest(transfer(0, 5), 3);
        vm.expectPartialRevert(Committee.SignersNotAscending.selector);
        vault.complete(transfer(0, 5), bytes.concat(two, two));
    }

    function test_capsSlowTransfersDown() public {
        complete(0, 500, QUORUM);
        complete(1, 500, QUORUM);
        rejects(Windows.CapExceeded.selector, 2, 2, QUORUM);
        vm.warp(block.timestamp + 1 hours);
        rejects(Windows.CapExceeded.selector, 2, 2, QUORUM);
        vm.warp(block.timestamp + 20 minutes);
        complete(2, 500, QUORUM);
        rejects(Windows.CapExceeded.selector, 3, 500, QUORUM);
        vm.warp(block.timestamp + 32 hours);
        complete(3, 500, QUORUM);
        rejects(Gateway.MoreThanLocked.selector, 4, 2, QUORUM);
    }

    function testFuzz_capsHoldInEveryWindow(uint256 seed) public {
        uint256[24] memory times;
        uint256[24] memory amounts;
        for (uint64 i = 0; i < times.length; i++) {
            seed = uint256(keccak256(abi.encode(seed)));
            vm.warp(block.timestamp + between(seed >> 8, 0, seed % 4 == 0 ? 24 hours : 40 minutes));
            times[i] = block.timestamp;
            vault.deposit(HOME, USER, 500, 0);
            Gateway.Transfer memory next = transfer(i, uint64(between(seed >> 64, 100, 500)));
            try vault.complete(next, attest(next, QUORUM)) {
                amounts[i] = next.amount;
            } catch {
                uint256 hour = paidWithin(times, amounts, 80 minutes) + next.amount;
                require(hour > 1000 || paidWithin(times, amounts, 32 hours) + next.amount > 1500, "rejected within the caps");
            }
            atMost("hour", paidWithin(times, amounts, 1 hours), 1000);
            atMost("day", paidWithin(times, amounts, 1 days), 1500);
        }
    }

    function test_aNewPolicyKeepsWhatTheCapsHaveCounted() public {
        complete(0, 500, QUORUM);
        complete(1, 400, QUORUM);
        Committee.Policy memory next = policy(0, 6, 4);
        next.limits.perTransfer = next.limits.hourly = 600;
        reconfigure(next);
        equal("hour", vault.status().hourlyLeft, 0);
        equal("day", vault.status().dailyLeft, 600);
        next.limits.daily = 2 ** 56;
        vm.expectPartialRevert(Committee.InvalidLimits.selector);
        this.newVault(next, address(token));
    }

    function test_aLargeTransferWaitsAndNeedsCurrentAttesters() public {
        complete(0, 501, QUORUM);
        vm.warp(block.timestamp + 1 days - 1);
        rejects(Gateway.StillDelayed.selector, 0, 501, QUORUM);
        vm.warp(block.timestamp + 1);
        reconfigure(policy(2, 6, 4));
        rejects(Committee.NotAnAttester.selector, 0, 501, QUORUM);
        complete(0, 501, 0xf0);
        equal("paid", token.balanceOf(USER), 501e12);
    }

    function test_oneGuardianPausesAndAFreshQuorumResumes() public {
        vm.prank(USER);
        vm.expectPartialRevert(Committee.OnlyGuardian.selector);
        vault.pause();
        vault.pause();
        rejects(Pausable.EnforcedPause.selector, 0, 5, QUORUM);
        vm.expectPartialRevert(Pausable.EnforcedPause.selector);
        vault.deposit(HOME, USER, 5, 0);
        bytes memory approval = sign(vault, keccak256(abi.encode(keccak256("Resume(uint256 nonce)"), 1)), QUORUM);
        vm.prank(USER);
        vm.expectPartialRevert(Committee.OnlyGuardian.selector);
        vault.resume(approval);
        vault.resume(approval);
        vault.pause();
        vm.expectPartialRevert(Committee.NotAnAttester.selector);
        vault.resume(approval);
    }

    function test_mistakesAreRejectedBeforeFundsMove() public {
        vm.expectPartialRevert(Gateway.WrongChain.selector);
        vault.deposit(HOME + 1, USER, 5, 0);
        vm.expectPartialRevert(Gateway.InvalidRecipient.selector);
        vault.deposit(HOME, address(0), 5, 0);
        vm.expectPartialRevert(Gateway.AmountOutOfRange.selector);
        vault.deposit(HOME, USER, 1001, 0);
        address[3] memory unusable = [address(0), USER, address(new QuirkyToken(2, USER))];
        for (uint256 i = 0; i < 3; i++) {
            try this.newVault(policy(0, 6, 4), unusable[i]) {
                revert("the token was accepted");
            } catch {}
        }
    }

    function test_aBlacklistedRecipientsTransferStaysOpen() public {
        token.configure(0, USER);
        rejects(QuirkyToken.Blacklisted.selector, 0, 5, QUORUM);
        token.configure(0, address(0));
        complete(0, 5, QUORUM);
    }

    function paidWithin(uint256[24] memory times, uint256[24] memory amounts, uint256 window) private view returns (uint256 sum) {
        for (uint256 i = 0; i < times.length; i++) {
            if (block.timestamp - times[i] <= window) sum += amounts[i];
        }
    }

    function transfer(uint64 id, uint64 amount) private pure returns (Gateway.Transfer memory) {
        return Gateway.Transfer(id, USER, amount, 0);
    }

    function attest(Gateway.Transfer memory each, uint256 signers) private view returns (bytes memory) {
        return sign(vault, message(HOME, MINTER, each), signers);
    }

    function complete(uint64 id, uint64 amount, uint256 signers) private {
        vault.complete(transfer(id, amount), attest(transfer(id, amount), signers));
    }

    function rejects(bytes4 reason, uint64 id, uint64 amount, uint256 signers) private {
        vm.expectPartialRevert(reason);
        complete(id, amount, signers);
    }

    function reconfigure(Committee.Policy memory next) private {
        bytes32 typeHash = keccak256("Reconfigure(bytes32 policyHash,uint256 nonce)");
        vault.reconfigure(next, sign(vault, keccak256(abi.encode(typeHash, keccak256(abi.encode(next)), vault.nonce())), QUORUM));
    }
}
