// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

/// @notice Finds the slots that a tower is not blamed for, because its whole zone or the chain was down or restarting.
library Outages {
    /// @dev Towers do not all stop and start at the same moment, so this much time before and after an outage is excused too.
    uint256 private constant MARGIN_SECONDS = 30;
    /// @dev A zone without a proof for 64 consecutive slots is abandoned, not restarting.
    uint256 private constant ABANDONED = type(uint64).max;

    /// @dev Bit i is set if slot `lastSlot - i` is marked.
    struct Marks {
        uint224 bits;
        uint32 lastSlot;
    }

    /// @param marks the first slot after each interruption of the chain
    /// @param interval the time of the latest slot, divided by slotSeconds
    /// @param gap the number of intervals between the latest two slots
    struct Restarts {
        Marks marks;
        uint64 interval;
        uint64 gap;
    }

    /// @notice Records that a zone has a proof for this slot, and marks the slots that the zone has skipped.
    function recordProof(Marks storage silence, uint32 slot) internal {
        if (slot > silence.lastSlot) (silence.bits, silence.lastSlot) = (uint224(_silentUntil(silence, slot - 1) << 1), slot);
        else silence.bits &= ~uint224(uint256(1) << (silence.lastSlot - slot));
    }

    /// @dev The gap is compared with the previous one, because blocks may regularly be further apart than slots.
    function recordSlot(Restarts storage restarts, uint32 slot, uint64 interval) internal {
        uint64 gap = restarts.interval == 0 ? 1 : uint64(Math.saturatingSub(interval, restarts.interval));
        if (gap > 2 * Math.max(1, restarts.gap)) restarts.marks = Marks(uint224(_until(restarts.marks, slot) | 1), slot);
        (restarts.interval, restarts.gap) = (interval, gap);
    }

    /// @return slots bit i is set if slot `last - i` is excused
    function excused(Marks memory silence, Marks memory restarts, uint256 last, uint256 slotSeconds) internal pure returns (uint256 slots) {
        slots = _silentUntil(silence, last);
        if (slots & ABANDONED == ABANDONED) return 0;
        slots |= _until(restarts, last);
        for (uint256 margin = Math.ceilDiv(MARGIN_SECONDS, slotSeconds); margin != 0; margin--) {
            slots |= slots << 1 | slots >> 1;
        }
    }

    /// @dev The slots after a zone's latest proof are silent, but those before its first proof are not.
    function _silentUntil(Marks memory silence, uint256 last) private pure returns (uint256) {
        if (silence.lastSlot == 0) return 0;
        return _until(silence, last) | ~(type(uint256).max << Math.saturatingSub(last, silence.lastSlot));
    }

    function _until(Marks memory marks, uint256 last) private pure returns (uint256) {
        return last < marks.lastSlot ? uint256(marks.bits) >> (marks.lastSlot - last) : uint256(marks.bits) << (last - marks.lastSlot);
    }
}
