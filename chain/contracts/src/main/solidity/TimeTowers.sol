// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Elections} from "./Elections.sol";
import {Election, Rules, Tower} from "./TowerTypes.sol";

/// @notice Elects each zone's nodes by their proven uptime (see docs/chain/towers.md). This file has the migration and the views.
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

    /// @notice Returns an operator's latest tower. Its operator is zero if it was deregistered, and its zone is empty if none ever existed.
    function towerOf(address operator) external view returns (Tower memory) {
        return _towers[_idOf[operator]];
    }

    /// @notice Returns each key's tower. The operator is zero if there is none.
    function towersOfNodes(address[] calldata nodeKeys) external view returns (Tower[] memory towers) {
        towers = new Tower[](nodeKeys.length);
        for (uint256 i; i < towers.length; i++) {
            towers[i] = _towers[_idOfNode[nodeKeys[i]]];
        }
    }

    /// @notice Returns a page of a zone's list, including towers deregistered since the last judgement.
    function towersIn(string calldata zone, uint256 from, uint256 most) external view returns (Tower[] memory towers) {
        uint64[] storage ids = _zones[zone].towers;
        towers = new Tower[](Math.min(most, Math.saturatingSub(ids.length, from)));
        for (uint256 i; i < towers.length; i++) {
            towers[i] = _towers[ids[from + i]];
        }
    }

    /// @notice Returns the latest election. The node set consists of the towers whose electedAt equals its epoch.
    function electionOf(string calldata zone) external view returns (Election memory) {
        return _zones[zone].election;
    }
}
