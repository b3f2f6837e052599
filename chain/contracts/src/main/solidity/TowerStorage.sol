// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Heap} from "@openzeppelin/contracts/utils/structs/Heap.sol";
import {Outages} from "./Outages.sol";

/// @notice The owner and the bond of a tower.
/// @param owner receives the rewards and the bond; zero in storage stands for the operator
/// @param offeredOwner the account that may become the owner by accepting
/// @param bond in wei
struct Holding {
    address owner;
    address offeredOwner;
    uint256 bond;
}

/// @dev The state that version 2 adds. It has a namespace of its own, because the state variables of version 1 must keep their slots.
struct TowersV2 {
    mapping(uint64 id => Holding) holdings;
    /// @dev The sum of all bonds. The rest of the contract's balance pays rewards.
    uint256 bondedWei;
    /// @dev The slots for which no tower of a zone has a proof.
    mapping(string zone => Outages.Marks) silence;
    /// @dev The height of a zone's tallest tower at its latest election.
    mapping(string zone => uint32) tallest;
    Outages.Restarts restarts;
    /// @dev The best incumbents so far of the zone that is being judged, with the worst on top. Newcomers cannot displace them.
    Heap.Uint256Heap retained;
    /// @dev The greatest height so far in that zone.
    uint32 tallestSoFar;
    /// @dev Since version 3: the gas costs of unrewarded proofs, which later rewards refund to the operator.
    mapping(uint64 id => uint256) unrefundedWei;
}

function towersV2() pure returns (TowersV2 storage state) {
    bytes32 slot = keccak256("statemesh.towers.v2");
    assembly {
        state.slot := slot
    }
}
