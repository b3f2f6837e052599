// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {WHOLE_BASIS_POINTS} from "./StakingTypes.sol";
import {Rules, Verdict} from "./TowerTypes.sol";

/// @notice Pure functions that decide a tower's liveness, jail sentence and candidacy.
library Judgement {
    /// @notice A tower's number of proofs in the judged slots, and its longest consecutive run.
    struct Conduct {
        uint256 proofs;
        uint256 run;
    }

    /// @return proven bit i is set if slot `last - i` has a proof
    /// @return later the number of proofs for later slots
    function split(uint256 covered, uint256 lastSlot, uint256 last) internal pure returns (uint256 proven, uint256 later) {
        if (lastSlot <= last) return (covered << (last - lastSlot), 0);
        return (covered >> (lastSlot - last), _ones(covered & ((1 << (lastSlot - last)) - 1)));
    }

    /// @notice Counts the lowest `slots` bits into `found`, which the caller reuses so that memory does not grow with the number of towers.
    function count(Conduct memory found, uint256 proven, uint256 slots) internal pure {
        uint256 all = (1 << slots) - 1;
        proven &= all;
        if (proven == all) {
            (found.proofs, found.run) = (slots, slots);
            return;
        }
        found.proofs = _ones(proven);
        // Each step shortens every run by one.
        for (found.run = 0; proven != 0; found.run++) {
            proven &= proven >> 1;
        }
    }

    /// @notice Returns the remaining sentence, in epochs. A newcomer is not jailed, because it did not exist for all slots.
    /// @param credited its conduct if excused slots count as proven; they neither serve a sentence nor restart it
    function sentence(Rules memory rules, uint256 before, uint256 proofs, Conduct memory credited, uint256 slots, bool isNewcomer) internal pure returns (uint256) {
        if (before == 0) return isNewcomer || credited.run * WHOLE_BASIS_POINTS > slots * rules.livenessBasisPoints ? 0 : rules.sentenceEpochs;
        if (proofs * WHOLE_BASIS_POINTS >= slots * rules.proofsBasisPoints) return before - 1;
        return credited.proofs * WHOLE_BASIS_POINTS >= slots * rules.proofsBasisPoints ? before : rules.sentenceEpochs;
    }

    function verdict(Rules memory rules, uint256 toServe, uint256 proofs, uint256 slots, uint256 balance) internal pure returns (Verdict) {
        if (toServe != 0) return Verdict.Jailed;
        if (proofs * WHOLE_BASIS_POINTS <= slots * rules.proofsBasisPoints) return Verdict.TooFewProofs;
        return balance < rules.minBalance ? Verdict.BalanceTooLow : Verdict.Candidate;
    }

    function _ones(uint256 bits) private pure returns (uint256 ones) {
        unchecked {
            for (; bits != 0; ones++) {
                bits &= bits - 1;
            }
        }
    }
}
