// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Elections} from "./Elections.sol";
import {WHOLE_BASIS_POINTS} from "./StakingTypes.sol";
import {Election, Rules, Tower} from "./TowerTypes.sol";

/// @notice Machines earn their place in a zone by proven time; docs/chain/towers.md has the rules. Here: the beginning, and what everybody can read.
contract TimeTowers is Elections {
    uint256 private constant MAX_GRACE_SLOTS = 8;
    uint256 private constant MAX_SQUARINGS = 1 << 40;

    error AlreadyInitialized();
    /// @notice A rule must be between least and most.
    error RuleOutOfBounds(string rule, uint256 value, uint256 least, uint256 most);

    /// @notice Once, at genesis.
    function initialize(Rules memory first, bytes memory magnitude) external onlySystem {
        if (discriminant.length != 0) revert AlreadyInitialized();
        _check("slotSeconds", first.slotSeconds, 1, 1 days);
        _check("graceSlots", first.graceSlots, 0, MAX_GRACE_SLOTS);
        _check("minEpochSlots", first.minEpochSlots, 1, MAX_JUDGED_SLOTS);
        _check("livenessBasisPoints", first.livenessBasisPoints, 0, WHOLE_BASIS_POINTS - 1);
        _check("proofsBasisPoints", first.proofsBasisPoints, 1, WHOLE_BASIS_POINTS - 1);
        _check("sentenceEpochs", first.sentenceEpochs, 1, type(uint8).max);
        // an election has to fit half a block, or the judgement would never get past it
        _check("maxNodes", first.maxNodes, 1, Math.saturatingSub(block.gaslimit / 2, STEP_GAS) / SEAT_GAS);
        _check("restSlots", first.restSlots, MAX_JUDGED_SLOTS, type(uint32).max);
        _check("squarings", first.squarings, 1, MAX_SQUARINGS);
        _check("discriminant's bytes", magnitude.length, 64, 512);
        _rules = first;
        discriminant = magnitude;
    }

    function rules() external view returns (Rules memory) {
        return _rules;
    }

    /// @notice The latest tower of an operator: without an operator when it has left, without a zone when there never was one.
    function towerOf(address operator) external view returns (Tower memory) {
        return _towers[_idOf[operator]];
    }

    /// @notice For each key its tower, or one without an operator.
    function towersOfNodes(address[] calldata nodeKeys) external view returns (Tower[] memory towers) {
        towers = new Tower[](nodeKeys.length);
        for (uint256 i; i < towers.length; i++) {
            towers[i] = _towers[_idOfNode[nodeKeys[i]]];
        }
    }

    /// @notice A page of a zone's list, with those that have left since the last judgement.
    function towersIn(string calldata zone, uint256 from, uint256 most) external view returns (Tower[] memory towers) {
        uint64[] storage ids = _zones[zone].towers;
        towers = new Tower[](Math.min(most, Math.saturatingSub(ids.length, from)));
        for (uint256 i; i < towers.length; i++) {
            towers[i] = _towers[ids[from + i]];
        }
    }

    /// @notice Its node set are the towers whose electedAt is this election's epoch.
    function electionOf(string calldata zone) external view returns (Election memory) {
        return _zones[zone].election;
    }

    function _check(string memory rule, uint256 value, uint256 least, uint256 most) private pure {
        if (value < least || value > most) revert RuleOutOfBounds(rule, value, least, most);
    }
}
