// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Judgement} from "../../main/solidity/Judgement.sol";
import {Lottery} from "../../main/solidity/Lottery.sol";
import {Test} from "./Test.sol";

/// @notice The bits of a judgement at their full width; whole histories are tested from Java, where the precompile is.
contract JudgementTest is Test {
    /// forge-config: default.fuzz.runs = 1000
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
        (uint256 judged, uint256 later) = Judgement.split(covered, lastSlot, last);
        Judgement.Conduct memory found;
        Judgement.count(found, judged, slots);
        equal("proofs", found.proofs, counted[0]);
        equal("run", found.run, counted[1]);
        equal("later", later, counted[2]);
    }

    function testFuzz_ticketGrowsWithHeightAndEndsInTheId(uint32 height, uint32 tallest, uint256 randomness, uint64 id) external pure {
        uint256 ticket = Lottery.ticket(height, tallest, randomness, id);
        atMost("lower tower", ticket + 1, Lottery.ticket(uint256(height) + 1, tallest, randomness, id));
        equal("id", uint64(ticket), id);
    }
}
