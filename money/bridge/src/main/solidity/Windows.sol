// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

/// @notice A cap that holds in every window of a given length, in one storage slot.
/// @dev Time is divided into periods of a third of the window. A window touches at most four periods, so the sum of the current period and the
/// three before it is capped. An amount therefore counts for at least one window, and for at most a third longer.
library Windows {
    struct Window {
        uint32 period;
        /// @dev Four sums, with that of `period` in the lowest bits.
        uint224 sums;
    }

    uint256 private constant PERIODS = 3;
    uint256 private constant SUM_BITS = 56;
    uint256 internal constant MAX_CAP = 2 ** SUM_BITS - 1;

    error CapExceeded(uint256 windowSeconds, uint256 available);

    /// @param cap at most MAX_CAP, so that no sum overflows into the next
    function consume(Window storage window, uint256 length, uint256 cap, uint256 amount) internal {
        (uint32 period, uint224 sums) = current(window, length);
        uint256 left = remainder(sums, cap);
        require(amount <= left, CapExceeded(length, left));
        window.period = period;
        window.sums = sums + uint224(amount);
    }

    function available(Window storage window, uint256 length, uint256 cap) internal view returns (uint256) {
        (, uint224 sums) = current(window, length);
        return remainder(sums, cap);
    }

    /// @dev The shift drops the sums that have expired.
    function current(Window storage window, uint256 length) private view returns (uint32 period, uint224 sums) {
        period = uint32(block.timestamp * PERIODS / length);
        sums = uint224(uint256(window.sums) << (SUM_BITS * (period - window.period)));
    }

    /// @dev The sums can exceed a cap that was lowered.
    function remainder(uint256 sums, uint256 cap) private pure returns (uint256 left) {
        for (left = cap; sums != 0; sums >>= SUM_BITS) {
            left = Math.saturatingSub(left, sums & MAX_CAP);
        }
    }
}
