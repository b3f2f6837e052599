// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Elections} from "./Elections.sol";
import {Election, Rules, Tower} from "./TowerTypes.sol";

/// @notice Machines earn their place in a zone by proven time; docs/chain/towers.md has the rules. This file has the migration and the views.
contract TimeTowers is Elections {
    /// @dev Version 1 did not limit the number of zones. Further ones are adopted at their next election.
    uint256 private constant MAX_MIGRATED_ZONES = 32;

    /// @notice Takes over from version 1, whose zones enter the registry.
    function migrate() external onlySystem {
        for (uint256 i; i < Math.min(_zoneNames.length, MAX_MIGRATED_ZONES); i++) {
            REGISTRY.adopt(_zoneNames[i]);
        }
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
}
