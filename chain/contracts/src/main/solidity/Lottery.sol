// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Heap} from "@openzeppelin/contracts/utils/structs/Heap.sol";

/// @notice Weighted sampling without replacement in one pass (Efraimidis and Spirakis, 2006), with a bound on churn.
library Lottery {
    using Heap for Heap.Uint256Heap;

    /// @dev Newcomers displace at most one in this many members of a node set, or one member of a smaller set.
    uint256 private constant CHURN_QUOTIENT = 10;
    /// @dev Every weight includes this fraction of the tallest tower's height, so a newcomer has a fifth of its weight at any age of the zone.
    uint256 private constant BASE_WEIGHT_QUOTIENT = 4;
    uint256 private constant FRACTION_BITS = 24;
    /// @dev Chance changes a ticket by a factor of at most 2^30, and weights differ by less than 2^4.
    uint256 private constant DEMOTION_BITS = 34;

    /// @notice A tower's weight divided by an exponentially distributed number, followed by its id in 64 bits. The greatest tickets win.
    function ticket(uint256 height, uint256 tallest, uint256 randomness, uint64 id) internal pure returns (uint256) {
        uint256 uniform;
        // abi.encode would allocate memory for each tower, at a quadratic cost.
        assembly ("memory-safe") {
            mstore(0, randomness)
            mstore(32, and(id, 0xffffffffffffffff))
            uniform := or(shr(192, keccak256(0, 64)), 1)
        }
        uint256 weight = height + tallest / BASE_WEIGHT_QUOTIENT;
        return (weight << 64) / ((64 << FRACTION_BITS) - _log2(uniform)) << 64 | id;
    }

    /// @notice A ticket that loses to those that are not demoted.
    function demoted(uint256 entry) internal pure returns (uint256) {
        return entry >> (64 + DEMOTION_BITS) << 64 | uint64(entry);
    }

    /// @notice Adds a candidate. The best incumbents are retained, and all other candidates compete for the remaining places.
    function enter(Heap.Uint256Heap storage retained, Heap.Uint256Heap storage open, uint256 entry, bool isIncumbent, uint256 places) internal {
        uint256 reserved = places - Math.max(1, places / CHURN_QUOTIENT);
        if (isIncumbent && retained.length() < reserved) {
            retained.insert(entry);
            if (retained.length() + open.length() > places) open.pop();
            return;
        }
        if (isIncumbent && reserved != 0 && entry > retained.peek()) entry = retained.replace(entry);
        if (retained.length() + open.length() < places) open.insert(entry);
        else if (entry > open.peek()) open.replace(entry);
    }

    /// @dev The binary logarithm of a number below 2^64 in fixed point, rounded down. Each squaring yields one bit.
    function _log2(uint256 value) private pure returns (uint256 log) {
        unchecked {
            log = Math.log2(value);
            uint256 mantissa = value << (64 - log);
            for (uint256 i; i < FRACTION_BITS; i++) {
                mantissa = mantissa * mantissa >> 64;
                uint256 bit = mantissa >> 65;
                mantissa >>= bit;
                log = log << 1 | bit;
            }
        }
    }
}
