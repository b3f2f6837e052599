// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

/// @notice The tower rules. They are fixed at genesis, because changing them would control every zone's membership.
struct Rules {
    /// @dev A tower grows by at most one proof per slot.
    uint32 slotSeconds;
    /// @dev The number of slots by which a proof may be late.
    uint8 graceSlots;
    /// @dev An epoch with fewer slots is judged together with the next one.
    uint8 minEpochSlots;
    /// @dev Pi: a tower is jailed unless its longest run of proofs exceeds this share of the slots.
    uint16 livenessBasisPoints;
    /// @dev Tau: a candidate's proofs must exceed this share of the slots. A jailed tower must reach it to serve an epoch.
    uint16 proofsBasisPoints;
    /// @dev Phi: the length of a jail sentence.
    uint8 sentenceEpochs;
    /// @dev The maximum size of a zone's node set.
    uint16 maxNodes;
    /// @dev A jailed tower without a proof for this many slots is not judged until its next proof.
    uint32 restSlots;
    /// @dev Squarings per proof.
    uint64 squarings;
    /// @dev The operator's minimum balance for registration and candidacy, and also the bond, in wei.
    uint128 minBalance;
    /// @dev The maximum reward per proof, in wei.
    uint128 maxReward;
}

/// @notice The slot clock. It counts only slots that contain a block, so chain outages do not penalize towers.
struct Clock {
    /// @dev The current slot.
    uint32 slot;
    /// @dev The latest epoch whose end started a judgement.
    uint32 epoch;
    /// @dev The last slot of that judgement.
    uint32 judgedSlot;
    /// @dev The number of slots in that judgement.
    uint8 judgedSlots;
    /// @dev Whether zones remain to be judged.
    bool judging;
    /// @dev The current reward per proof, in wei.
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
    /// @dev Zero after deregistration.
    address operator;
    uint32 height;
    /// @dev The slot of the latest proof, or initially of the registration.
    uint32 lastSlot;
    /// @dev Whether it is in its zone's list.
    bool listed;
    /// @dev Bit i: slot lastSlot - i has a proof.
    uint128 covered;
    uint32 registeredSlot;
    /// @dev The latest epoch at whose end it was elected.
    uint32 electedAt;
    /// @dev The latest judgement's results: the height at its last slot, the number of proofs, and their longest run.
    uint32 judgedHeight;
    uint8 proofs;
    uint8 run;
    Verdict verdict;
    /// @dev The remaining epochs in jail.
    uint8 sentence;
    /// @dev The hash on which the next proof builds.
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
    /// @dev The epoch at whose end it took place, or zero before the first.
    uint32 epoch;
    uint16 elected;
    /// @dev The lowest height among the elected towers.
    uint32 lowestHeight;
}
