// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

/// @notice What towers go by, from genesis on. Nobody can change it: whoever could would decide who is in every zone.
struct Rules {
    /// @dev A tower grows by one proof in this time at most.
    uint32 slotSeconds;
    /// @dev So many slots after its own a proof still counts.
    uint8 graceSlots;
    /// @dev An epoch with fewer slots is judged together with the next one.
    uint8 minEpochSlots;
    /// @dev Pi: whose longest run of proofs is no greater share of the epoch's slots is jailed.
    uint16 livenessBasisPoints;
    /// @dev Tau: a candidate has proofs for a greater share of the slots; an epoch of a sentence is served with this share.
    uint16 proofsBasisPoints;
    /// @dev Phi.
    uint8 sentenceEpochs;
    /// @dev Seats of a zone.
    uint16 maxNodes;
    /// @dev A jailed tower without a proof for so many slots is not judged any more, until it has one again.
    uint32 restSlots;
    /// @dev Of one proof.
    uint64 squarings;
    /// @dev What an operator owns to register and to be a candidate, and also the bond of a tower, in wei.
    uint128 minBalance;
    /// @dev Most that a proof earns, in wei.
    uint128 maxReward;
}

/// @notice Where towers are in time. Only slots in which the chain makes a block are counted: its outages cost nobody anything.
struct Clock {
    /// @dev The running one.
    uint32 slot;
    /// @dev The latest one whose end began a judgement.
    uint32 epoch;
    /// @dev The last slot of that judgement.
    uint32 judgedSlot;
    /// @dev How many slots it looks at.
    uint8 judgedSlots;
    /// @dev Whether it has zones left to do.
    bool judging;
    /// @dev What a proof earns now, in wei.
    uint128 reward;
}

enum Verdict {
    None,
    Candidate,
    TooFewProofs,
    BalanceTooLow,
    Jailed
}

struct Tower {
    /// @dev Zero once the tower has left.
    address operator;
    uint32 height;
    /// @dev Of the latest proof; before the first one, of the registration.
    uint32 lastSlot;
    /// @dev Whether its zone's list has it.
    bool listed;
    /// @dev Bit i: slot lastSlot - i has a proof.
    uint128 covered;
    uint32 registeredSlot;
    /// @dev The latest epoch at whose end it was elected.
    uint32 electedAt;
    /// @dev What the latest judgement found: the height at its last slot, the proofs in its slots, the longest run of them.
    uint32 judgedHeight;
    uint8 proofs;
    uint8 run;
    Verdict verdict;
    /// @dev Epochs to serve; zero for the free.
    uint8 sentence;
    /// @dev What the next proof builds on.
    bytes32 tip;
    /// @dev The address of the node's public key.
    address nodeKey;
    /// @dev In wei.
    uint256 earned;
    string zone;
    string node;
}

/// @notice A zone's latest election.
struct Election {
    /// @dev At whose end it was; zero before the first.
    uint32 epoch;
    uint16 elected;
    /// @dev Of the elected.
    uint32 lowestHeight;
}
