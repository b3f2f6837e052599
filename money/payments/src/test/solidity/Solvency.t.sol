// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Exits} from "../../main/solidity/Exits.sol";
import {Fixture, Pots} from "./Fixture.sol";
import {Invariants} from "./Invariants.sol";

/// @notice A dishonest settler posts leaves that have nothing to do with the totals that it declares.
contract SolvencyTest is Fixture, Invariants {
    struct Leaf {
        address wallet;
        uint8 kind;
        uint64 total;
    }

    Leaf[] private posted;
    bytes32 private newest;

    function act(uint256 seed) external override {
        seed = uint256(keccak256(abi.encode(seed, block.timestamp)));
        pass(between(seed >> 8, 1, 40 minutes));
        address wallet = address(uint160(between(seed >> 32, 0xc1, 0xc3)));
        uint64 amount = uint64(between(seed >> 64, 1, 1000));
        uint256 action = seed % 10;
        if (action < 2 || posted.length == 0) payments.deposit(zone, wallet, amount);
        if (action < 4 || posted.length == 0) post(Leaf(wallet, uint8((seed >> 128) % 3), amount * uint64(posted.length + 1) / 2), amount);
        else if (action == 4) attempt(address(payments), abi.encodeCall(payments.dispute, (zone, newest, "")));
        else if (action < 7) attempt(address(payments), abi.encodeCall(payments.resolve, (zone, newest, action == 5)));
        else redeem(posted[(seed >> 128) % posted.length]);
    }

    function invariant_theContractHoldsExactlyWhatBothPotsOwe() public view {
        Pots.Pot memory pot = payments.potOf(zone);
        uint256 count = payments.rootCount(zone);
        uint256 bond = count > 0 && payments.rootAt(zone, count - 1).challenger != address(0) ? BOND : 0;
        equal("balance", coin.balanceOf(address(payments)), CAP + (pot.deposited - pot.claimed - pot.withdrawn) + bond);
        atMost("claimed", pot.claimed, payments.lastFinal(zone).earned);
    }

    /// @notice Every history ends with an exit, which leaves the other pot and the operators' earnings.
    function afterInvariant() public {
        pass(14 days);
        payments.close(zone);
        for (uint256 i = 0; i < posted.length; i++) {
            redeem(posted[i]);
        }
        pass(7 days);
        for (uint160 i = 0; i < 6; i++) {
            attempt(address(payments), abi.encodeCall(payments.exit, (zone, address(0xc1 + i % 3))));
        }
        atMost("reserved", CAP + payments.lastFinal(zone).earned - payments.potOf(zone).claimed, coin.balanceOf(address(payments)));
    }

    function post(Leaf memory entry, uint64 growth) private {
        bytes32 root = pair(leaf(entry.wallet, entry.kind, entry.total), 0);
        uint64 earned = payments.lastFinal(zone).earned + growth / 2;
        uint64 withdrawn = payments.lastFinal(zone).withdrawn + growth / 3;
        if (attempt(address(payments), abi.encodeCall(payments.post, (zone, root, uint40(block.timestamp), earned, withdrawn)))) {
            posted.push(entry);
            newest = root;
        }
    }

    function redeem(Leaf memory entry) private {
        Exits.Spending[] memory list = new Exits.Spending[](1);
        list[0] = Exits.Spending(entry.wallet, entry.total, proof(0));
        attempt(address(payments), abi.encodeCall(payments.claim, (zone, entry.wallet, entry.total, proof(0))));
        attempt(address(payments), abi.encodeCall(payments.withdraw, (zone, entry.wallet, entry.total, proof(0))));
        attempt(address(payments), abi.encodeCall(payments.proveSpent, (zone, list)));
    }
}
