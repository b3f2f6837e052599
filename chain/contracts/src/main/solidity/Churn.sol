// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

/// @notice A validator that is considered for the next epoch.
/// @param power wei that vote
/// @param target its stake, or zero if it is leaving the set
/// @param wasActive whether it signed in the epoch that has ended
struct Member {
    uint32 id;
    uint256 power;
    uint256 target;
    bool wasActive;
}

/// @notice Moves voting power towards stake in bounded steps.
library Churn {
    /// @dev One part in this many of all power may enter in an epoch, and as much may leave.
    uint256 private constant QUOTIENT = 10;

    /// @return total the power of all members after the step
    function step(Member[] memory members) internal pure returns (uint256 total) {
        uint256 before;
        uint256 entering;
        uint256 leaving;
        bool hasSuccessor;
        for (uint256 i; i < members.length; i++) {
            Member memory member = members[i];
            before += member.power;
            leaving += Math.saturatingSub(member.power, member.target);
            if (!member.wasActive) continue;
            entering += Math.saturatingSub(member.target, member.power);
            hasSuccessor = hasSuccessor || member.target != 0;
        }
        uint256 budget = Math.ceilDiv(before, QUOTIENT);
        for (uint256 i; i < members.length; i++) {
            Member memory member = members[i];
            if (before == 0) {
                // All power was slashed or deactivated, so there is no quorum left to protect.
                if (member.wasActive || !hasSuccessor) member.power = member.target;
            } else if (member.target > member.power) {
                if (member.wasActive) member.power += _part(member.target - member.power, entering, budget);
            } else if (hasSuccessor) {
                member.power -= _part(member.power - member.target, leaving, budget);
            }
            total += member.power;
        }
    }

    function _part(uint256 wanted, uint256 wantedByAll, uint256 budget) private pure returns (uint256) {
        return wantedByAll <= budget ? wanted : Math.mulDiv(wanted, budget, wantedByAll);
    }
}
