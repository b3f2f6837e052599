// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Judgement} from "../../main/solidity/Judgement.sol";
import {Test} from "./Test.sol";

/// @notice The bits of a judgement at their full width; whole histories are tested from Java, where the precompile is.
contract JudgementTest is Test {
    /// forge-config: default.fuzz.runs = 5000
    function testFuzz_conductIsWhatCountingSlotBySlotGives(uint128 covered, uint256 lastSlot, uint256 slots) external pure {
        uint256 last = 1000;
        slots = between(slots, 1, 64);
        lastSlot = between(lastSlot, last - 300, last + 128 - slots);
        uint256[4] memory counted; // proofs, longest run, later ones, run so far
        for (uint256 slot = last - slots + 1; slot <= lastSlot; slot++) {
            uint256 proven = covered >> (lastSlot - slot) & 1;
            counted[slot > last ? 2 : 0] += proven;
            counted[3] = slot > last ? 0 : (counted[3] + 1) * proven;
            if (counted[3] > counted[1]) counted[1] = counted[3];
        }
        (uint256 proofs, uint256 run, uint256 later) = Judgement.conduct(covered, lastSlot, last, slots);
        equal("proofs", proofs, counted[0]);
        equal("run", run, counted[1]);
        equal("later", later, counted[2]);
    }

    function testFuzz_rankKeepsHeightFirstAndIdLast(uint32 height, uint256 randomness, address operator, uint64 id) external pure {
        uint256 rank = Judgement.rank(height, randomness, operator, id);
        equal("height", rank >> 224, height);
        equal("id", uint64(rank), id);
    }
}
