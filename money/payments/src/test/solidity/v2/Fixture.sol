// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Hashes} from "@openzeppelin/contracts/utils/cryptography/Hashes.sol";
import {Test} from "@test/Test.sol";
import {Stablecoin} from "../../../main/solidity/Stablecoin.sol";
import {Deposits} from "../../../main/solidity/v2/Deposits.sol";
import {PaymentsV2} from "../../../main/solidity/v2/PaymentsV2.sol";
import {Pots} from "../../../main/solidity/v2/Pots.sol";

/// @notice The test is the owner, the settler and the arbiter of one pot. Each root has one leaf.
abstract contract Fixture is Test {
    uint8 internal constant EARNED = 0;
    uint8 internal constant HELD = 3;
    uint8 internal constant REFUNDED = 4;
    uint64 internal constant BOND = 7;
    uint64 internal constant ALL = type(uint64).max;
    uint32 internal constant DISPUTE_WINDOW = 30 minutes;
    string private constant ARTIFACTS = "src/main/resources/net/statemesh/payments/contract/";

    /// @param sibling makes the root unique
    struct Entry {
        address wallet;
        uint8 kind;
        uint64 total;
        bytes32 sibling;
    }

    Stablecoin internal coin;
    PaymentsV2 internal payments;
    bytes32 internal zone;
    uint256 private salts;

    /// @dev The script `mutate` sets MUTANT to a build without one guard.
    function setUp() public virtual {
        vm.warp(1_800_000_000);
        coin = Stablecoin(deploy(string.concat(ARTIFACTS, "Stablecoin.json"), abi.encode("Dollar", "USD", this, 1e30)));
        payments = PaymentsV2(deploy(vm.envOr("MUTANT", string.concat(ARTIFACTS, "PaymentsV2.json")), abi.encode(coin)));
        coin.approve(address(payments), type(uint256).max);
        zone = payments.open("zone", address(this), Pots.Terms(address(this), DISPUTE_WINDOW, BOND));
    }

    function entry(address wallet, uint8 kind, uint64 total) internal returns (Entry memory) {
        return Entry(wallet, kind, total, bytes32(++salts));
    }

    function rootOf(Entry memory leaf) internal view returns (bytes32) {
        bytes32 inner = keccak256(abi.encode(block.chainid, payments, zone, coin, leaf.wallet, leaf.kind, leaf.total));
        return Hashes.commutativeKeccak256(keccak256(bytes.concat(inner)), leaf.sibling);
    }

    function proofOf(Entry memory leaf) internal pure returns (bytes32[] memory proof) {
        proof = new bytes32[](1);
        proof[0] = leaf.sibling;
    }

    /// @dev Returns the call that redeems a leaf of its kind.
    function redemption(Entry memory leaf) internal view returns (bytes memory) {
        bytes32[] memory proof = proofOf(leaf);
        PaymentsV2.Leaf[] memory batch = new PaymentsV2.Leaf[](1);
        batch[0] = PaymentsV2.Leaf(leaf.wallet, leaf.total, proof);
        if (leaf.kind == REFUNDED) return abi.encodeCall(payments.refund, (zone, batch));
        if (leaf.kind == HELD) return abi.encodeCall(payments.claimHeld, (zone, leaf.wallet, leaf.total, proof));
        return abi.encodeCall(payments.claim, (zone, leaf.wallet, leaf.total, proof));
    }

    function charges(address wallet, uint64 total) internal pure returns (PaymentsV2.Charge[] memory list) {
        list = new PaymentsV2.Charge[](1);
        list[0] = PaymentsV2.Charge(wallet, total);
    }

    function charge(address wallet, uint64 total) internal {
        payments.charge(zone, charges(wallet, total));
    }

    function post(address wallet, uint8 kind, uint64 total) internal returns (Entry memory leaf) {
        leaf = entry(wallet, kind, total);
        payments.post(zone, rootOf(leaf), uint40(block.timestamp));
    }

    function finalize(address wallet, uint8 kind, uint64 total) internal returns (Entry memory leaf) {
        leaf = post(wallet, kind, total);
        pass(DISPUTE_WINDOW);
    }

    function redeem(Entry memory leaf) internal {
        (bool succeeded, bytes memory output) = address(payments).call(redemption(leaf));
        if (succeeded) return;
        assembly {
            revert(add(output, 32), mload(output))
        }
    }

    function refused(bytes memory input, bytes4 reason) internal {
        (bool succeeded, bytes memory output) = address(payments).call(input);
        require(!succeeded, "the call succeeded");
        equal("error", uint32(bytes4(output)), uint32(reason));
    }

    function setLimit(address wallet, uint64 hourlyLimit) internal {
        vm.prank(wallet);
        payments.setLimit(zone, wallet, hourlyLimit, 0, "");
    }

    function requestWithdrawal(address wallet, uint64 amount) internal {
        vm.prank(wallet);
        payments.requestWithdrawal(zone, wallet, amount, 0, "");
    }

    /// @dev Signs a deposit into `zone` that is valid for half an hour.
    function signDeposit(uint256 key, uint64 amount, uint64 hourlyLimit) internal returns (Deposits.Authorization memory signed) {
        (signed.deadline, signed.salt) = (block.timestamp + 30 minutes, bytes32(++salts));
        bytes32 nonce = keccak256(abi.encode(payments, zone, hourlyLimit, signed.salt));
        bytes32 typeHash =
            keccak256("ReceiveWithAuthorization(address from,address to,uint256 value,uint256 validAfter,uint256 validBefore,bytes32 nonce)");
        bytes32 message = keccak256(abi.encode(typeHash, vm.addr(key), payments, amount, signed.deadline - 1 hours, signed.deadline, nonce));
        (signed.v, signed.r, signed.s) = vm.sign(key, typed("Dollar", address(coin), message));
    }

    function balanceOf(address wallet) internal view returns (uint64) {
        return payments.accountOf(zone, wallet).balance;
    }

    function pool() internal view returns (uint64) {
        return payments.potOf(zone).pool;
    }

    function pass(uint256 time) internal {
        vm.warp(block.timestamp + time);
    }
}
