// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

/// @notice A max-heap of validators by stake, with ties won by the lower id. The sender of a change pays its logarithmic cost. Reading the top
/// depends only on the number read, so validators that are never elected cannot make sealing an epoch more expensive.
library Ranking {
    uint256 private constant STAKE_BITS_BELOW = 64;
    uint256 private constant ID_BITS_BELOW = 32;

    /// @param heap the stake, then the id's complement, so that entries compare as numbers; the lowest 32 bits are unused
    /// @param place an id's position in the heap, starting at 1
    struct Ranked {
        uint256[] heap;
        mapping(uint32 id => uint256) place;
    }

    function contains(Ranked storage self, uint32 id) internal view returns (bool) {
        return self.place[id] != 0;
    }

    /// @notice Adds a validator, or changes its stake.
    function set(Ranked storage self, uint32 id, uint128 stake) internal {
        uint256 place = self.place[id];
        if (place == 0) {
            self.heap.push();
            place = self.heap.length;
        }
        _settle(self, place - 1, uint256(stake) << STAKE_BITS_BELOW | uint256(type(uint32).max - id) << ID_BITS_BELOW);
    }

    function remove(Ranked storage self, uint32 id) internal {
        uint256 place = self.place[id];
        if (place == 0) return;
        uint256 last = self.heap[self.heap.length - 1];
        self.heap.pop();
        delete self.place[id];
        if (place <= self.heap.length) _settle(self, place - 1, last);
    }

    /// @notice Returns up to `most` validators with the largest stakes, in descending order.
    function top(Ranked storage self, uint256 most) internal view returns (uint32[] memory ids, uint128[] memory stakes) {
        uint256 length = self.heap.length;
        uint256 count = most < length ? most : length;
        (ids, stakes) = (new uint32[](count), new uint128[](count));
        if (count == 0) return (ids, stakes);
        // A second heap holds the entries whose parents were already taken, each with its index in the unused bits.
        uint256[] memory next = new uint256[](count + 1);
        next[0] = self.heap[0];
        uint256 waiting = 1;
        for (uint256 i = 0; i < count; i++) {
            uint256 best = next[0];
            ids[i] = type(uint32).max - uint32(best >> ID_BITS_BELOW);
            stakes[i] = uint128(best >> STAKE_BITS_BELOW);
            uint256 child = 2 * uint256(uint32(best)) + 1;
            // The first child replaces the top. If there is none, the last waiting entry does.
            uint256 follower = child < length ? self.heap[child] | child : next[--waiting];
            _sink(next, waiting, follower);
            if (++child < length) _rise(next, waiting++, self.heap[child] | child);
        }
    }

    /// @dev Sifts an entry down from the vacant root.
    function _sink(uint256[] memory heap, uint256 length, uint256 entry) private pure {
        uint256 index = 0;
        for (uint256 child = 1; child < length; child = 2 * index + 1) {
            if (child + 1 < length && heap[child + 1] > heap[child]) child++;
            if (heap[child] < entry) break;
            heap[index] = heap[child];
            index = child;
        }
        heap[index] = entry;
    }

    /// @dev Sifts an entry up from the vacant last index.
    function _rise(uint256[] memory heap, uint256 index, uint256 entry) private pure {
        while (index != 0 && heap[(index - 1) / 2] < entry) {
            heap[index] = heap[(index - 1) / 2];
            index = (index - 1) / 2;
        }
        heap[index] = entry;
    }

    /// @dev Sifts an entry up or down from a vacant index.
    function _settle(Ranked storage self, uint256 index, uint256 entry) private {
        while (index != 0 && self.heap[(index - 1) / 2] < entry) {
            _put(self, index, self.heap[(index - 1) / 2]);
            index = (index - 1) / 2;
        }
        uint256 length = self.heap.length;
        for (uint256 child = 2 * index + 1; child < length; child = 2 * index + 1) {
            if (child + 1 < length && self.heap[child + 1] > self.heap[child]) child++;
            if (self.heap[child] < entry) break;
            _put(self, index, self.heap[child]);
            index = child;
        }
        _put(self, index, entry);
    }

    function _put(Ranked storage self, uint256 index, uint256 entry) private {
        self.heap[index] = entry;
        self.place[type(uint32).max - uint32(entry >> ID_BITS_BELOW)] = index + 1;
    }
}
