// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Hashes} from "@openzeppelin/contracts/utils/cryptography/Hashes.sol";
import {Test} from "@test/Test.sol";
import {Payments} from "../../main/solidity/Payments.sol";
import {Pots} from "../../main/solidity/Pots.sol";
import {Stablecoin} from "../../main/solidity/Stablecoin.sol";

/// @notice Two pots, whose owner, settler and arbiter is the test.
abstract contract Fixture is Test {
    uint8 internal constant EARNED = 0;
    uint8 internal constant SPENT = 1;
    uint8 internal constant WITHDRAWN = 2;
    uint64 internal constant BOND = 7;
    uint64 internal constant CAP = 1e12;

    Stablecoin internal coin;
    Payments internal payments;
    bytes32 internal zone;
    bytes32 internal other;

    function setUp() public virtual {
        string memory folder = "src/main/resources/net/statemesh/payments/contract/";
        coin = Stablecoin(deploy(string.concat(folder, "Stablecoin.json"), abi.encode("Dollar", "USD", this, 1e18)));
        payments = Payments(deploy(string.concat(folder, "Payments.json"), abi.encode(coin)));
        coin.approve(address(payments), type(uint256).max);
        Pots.Terms memory terms = Pots.Terms(address(this), 30 minutes, 14 days, BOND);
        zone = payments.open("zone", address(this), CAP, terms);
        other = payments.open("other", address(this), CAP, terms);
        payments.deposit(other, address(this), CAP);
    }

    function leaf(address wallet, uint8 kind, uint64 total) internal view returns (bytes32) {
        return keccak256(bytes.concat(keccak256(abi.encode(block.chainid, payments, zone, coin, wallet, kind, total))));
    }

    function pair(bytes32 a, bytes32 b) internal pure returns (bytes32) {
        return Hashes.commutativeKeccak256(a, b);
    }

    function proof(bytes32 sibling) internal pure returns (bytes32[] memory list) {
        list = new bytes32[](1);
        list[0] = sibling;
    }

    function pass(uint256 time) internal {
        vm.warp(block.timestamp + time);
    }
}
