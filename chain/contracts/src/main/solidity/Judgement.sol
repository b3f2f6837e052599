// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {WHOLE_BASIS_POINTS} from "./StakingTypes.sol";
import {Rules, Verdict} from "./TowerTypes.sol";

/// @notice Liveness, jail and candidacy, as functions of values.
library Judgement {
    /// @notice What a tower did in the slots from `last - slots + 1` to `last`, and how many proofs it has for later ones.
    function conduct(uint256 covered, uint256 lastSlot, uint256 last, uint256 slots) internal pure returns (uint256 proofs, uint256 run, uint256 later) {
        unchecked {
            if (lastSlot > last) {
                later = _ones(covered & ((1 << (lastSlot - last)) - 1));
                covered >>= lastSlot - last;
            } else {
                covered <<= last - lastSlot;
            }
            uint256 all = (1 << slots) - 1;
            covered &= all;
            if (covered == all) return (slots, slots, later);
            proofs = _ones(covered);
            // each step shortens every run by one
            for (; covered != 0; run++) {
                covered &= covered >> 1;
            }
        }
    }

    /// @notice The epochs that a tower has to serve after this one. A newcomer was not there for all slots, and is not blamed for them.
    function sentence(Rules memory rules, uint256 before, uint256 proofs, uint256 run, uint256 slots, bool isNewcomer) internal pure returns (uint256) {
        if (before != 0) {
            return proofs * WHOLE_BASIS_POINTS >= slots * rules.proofsBasisPoints ? before - 1 : rules.sentenceEpochs;
        }
        return isNewcomer || run * WHOLE_BASIS_POINTS > slots * rules.livenessBasisPoints ? 0 : rules.sentenceEpochs;
    }

    function verdict(Rules memory rules, uint256 toServe, uint256 proofs, uint256 slots, uint256 balance) internal pure returns (Verdict) {
        if (toServe != 0) return Verdict.Jailed;
        if (proofs * WHOLE_BASIS_POINTS <= slots * rules.proofsBasisPoints) return Verdict.TooFewProofs;
        return balance < rules.minBalance ? Verdict.BalanceTooLow : Verdict.Candidate;
    }

    /// @notice The greater, the better: the height in 32 bits, a lot in 160, and the tower's id in 64.
    function rank(uint256 height, uint256 randomness, address operator, uint64 id) internal pure returns (uint256) {
        uint256 lot;
        // abi.encode would take new memory for each tower, which gets dearer by the square
        assembly ("memory-safe") {
            mstore(0, randomness)
            mstore(32, shr(96, shl(96, operator)))
            lot := shr(96, keccak256(0, 64))
        }
        return height << 224 | lot << 64 | id;
    }

    function _ones(uint256 bits) private pure returns (uint256 count) {
        unchecked {
            for (; bits != 0; count++) {
                bits &= bits - 1;
            }
        }
    }
}
