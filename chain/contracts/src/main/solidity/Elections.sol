// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Heap} from "@openzeppelin/contracts/utils/structs/Heap.sol";
import {Judgement} from "./Judgement.sol";
import {Lottery} from "./Lottery.sol";
import {Outages} from "./Outages.sol";
import {Admission} from "./RegistryTypes.sol";
import {SystemCalled} from "./SystemCalled.sol";
import {Towers} from "./Towers.sol";
import {towersV2} from "./TowerStorage.sol";
import {Clock, Election, Rules, Tower, Verdict} from "./TowerTypes.sol";

/// @notice Counts slots. After an epoch ends, it judges every tower and elects every zone's node set, over as many blocks as needed.
abstract contract Elections is Towers, SystemCalled {
    using Heap for Heap.Uint256Heap;

    /// @dev The width of Tower.covered, in bits.
    uint256 private constant REMEMBERED_SLOTS = 128;
    /// @dev Only the last slots of a longer epoch are judged.
    uint256 private constant MAX_JUDGED_SLOTS = 64;
    /// @dev Genesis has checked that one step and an election fit in half a block at these costs.
    uint256 private constant STEP_GAS = 500_000;
    uint256 private constant SEAT_GAS = 15_000;

    /// @dev The values shared by all towers of the zone being judged. `conduct` is scratch space.
    struct Round {
        Rules rules;
        Clock time;
        string zone;
        uint32 previousEpoch;
        uint32 tallest;
        uint256 excused;
        Judgement.Conduct conduct;
    }

    /// @dev The position at which the judgement resumes.
    uint64 private _nextZone;
    uint64 private _nextTower;
    address private _clerk;
    uint256 private _randomness;
    /// @dev The best tickets so far for the places that incumbents do not retain, with the worst on top. An upgrade in the middle of a
    /// judgement finds ranks of version 1 here, which also end in the id of a tower.
    Heap.Uint256Heap private _seats;

    /// @param operators unordered
    event NodeSetElected(bytes32 indexed zoneHash, uint32 indexed epoch, string zone, address[] operators);
    event NodeJailed(address indexed operator, uint32 indexed epoch, uint256 run, uint256 slots, uint256 sentenceEpochs);
    event NodeReleased(address indexed operator, uint32 indexed epoch);

    /// @notice Only the appointed system account may judge.
    error OnlyClerk(address caller);

    /// @notice Called in the first block of each slot. The value is the slot's total reward for all towers.
    function beginSlot() external payable onlySystem {
        // Pause the clock if a slow judgement would lose its slots from Tower.covered.
        if (clock.judging && clock.slot - clock.judgedSlot + clock.judgedSlots >= REMEMBERED_SLOTS) return;
        Outages.recordSlot(towersV2().restarts, ++clock.slot, uint64(block.timestamp / _rules.slotSeconds));
        clock.reward = uint128(Math.min(_rules.maxReward, msg.value / Math.max(1, listedTowers)));
    }

    /// @notice Called in the last block of an epoch. Starts judging the slots whose grace period has expired. No proof can change those slots,
    /// so the judgement may take many blocks.
    function sealEpoch(uint32 epoch) external onlySystem {
        uint256 last = Math.saturatingSub(clock.slot, _rules.graceSlots + 1);
        uint256 slots = last - clock.judgedSlot;
        if (clock.judging || slots < _rules.minEpochSlots) return;
        clock.epoch = epoch;
        clock.judgedSlot = uint32(last);
        clock.judgedSlots = uint8(Math.min(slots, MAX_JUDGED_SLOTS));
        clock.judging = _zoneNames.length != 0;
        _nextZone = 0;
        _randomness = block.prevrandao;
    }

    /// @notice Appoints the sender of this block's `judge` transaction, and funds its gas.
    function appoint(address clerk) external payable onlySystem {
        _clerk = clerk;
        Address.sendValue(payable(clerk), msg.value);
    }

    /// @notice Continues the judgement until gas runs low. It is a transaction, so that its events appear in a receipt.
    /// @dev The argument makes each transaction unique.
    function judge(bytes32) external {
        if (msg.sender != _clerk) revert OnlyClerk(msg.sender);
        Round memory round;
        (round.rules, round.time) = (_rules, clock);
        while (clock.judging && _judgeZone(round)) {
            clock.judging = _nextZone < _zoneNames.length;
        }
    }

    /// @return whether the current zone is finished
    function _judgeZone(Round memory round) private returns (bool) {
        string memory name = _zoneNames[_nextZone];
        (round.zone, round.previousEpoch, round.tallest) = (name, _zones[name].election.epoch, towersV2().tallest[name]);
        round.excused = Outages.excused(towersV2().silence[name], towersV2().restarts.marks, round.time.judgedSlot, round.rules.slotSeconds);
        uint64[] storage ids = _zones[name].towers;
        uint256 reserve = STEP_GAS + SEAT_GAS * round.rules.maxNodes;
        uint256 next = _nextTower;
        while (gasleft() > reserve) {
            if (next == ids.length) {
                if (next != 0) REGISTRY.adopt(name);
                _elect(name, round.time.epoch);
                _leaveZone(_zones[name]);
                return true;
            }
            if (_judgeTower(ids[next], round)) {
                next++;
            } else {
                _towers[ids[next]].listed = false;
                listedTowers--;
                ids[next] = ids[ids.length - 1];
                ids.pop();
            }
        }
        _nextTower = uint64(next);
        return false;
    }

    /// @return whether the tower stays in its zone's list
    function _judgeTower(uint64 id, Round memory round) private returns (bool) {
        Tower storage tower = _towers[id];
        if (tower.operator == address(0)) return false;
        if (tower.registeredSlot >= round.time.judgedSlot) return true;
        _sentence(tower, round);
        if (tower.judgedHeight > towersV2().tallestSoFar) towersV2().tallestSoFar = tower.judgedHeight;
        // Excused slots count only for towers that are already candidates.
        uint256 proofs = tower.verdict == Verdict.Candidate ? round.conduct.proofs : tower.proofs;
        uint256 balance = tower.operator.balance;
        // The gas of unrewarded proofs still counts, so that a zone that does not attest keeps its candidates.
        if (balance < round.rules.minBalance) balance += towersV2().unrefundedWei[id];
        Verdict verdict = Judgement.verdict(round.rules, tower.sentence, proofs, round.time.judgedSlots, balance);
        tower.verdict = verdict;
        if (verdict == Verdict.Candidate) {
            uint256 ticket = Lottery.ticket(tower.judgedHeight, round.tallest, _randomness, id);
            bool isIncumbent = round.previousEpoch != 0 && tower.electedAt == round.previousEpoch;
            // An expired attestation still counts here, so that an outage of the control plane does not change the node set.
            (uint32 expirySlot, bool isServing) = ATTESTATIONS.serviceOf(round.zone, tower.nodeKey);
            if (expirySlot != 0 && !isServing) (ticket, isIncumbent) = (Lottery.demoted(ticket), false);
            Lottery.enter(towersV2().retained, _seats, ticket, isIncumbent, round.rules.maxNodes);
        }
        return verdict != Verdict.Jailed || uint256(tower.lastSlot) + round.rules.restSlots > round.time.judgedSlot;
    }

    /// @dev Stores the tower's real conduct, and leaves its conduct with the excused slots in `round.conduct`.
    function _sentence(Tower storage tower, Round memory round) private {
        Clock memory time = round.time;
        (uint256 proven, uint256 later) = Judgement.split(tower.covered, tower.lastSlot, time.judgedSlot);
        Judgement.count(round.conduct, proven, time.judgedSlots);
        (tower.judgedHeight, tower.proofs, tower.run) = (uint32(tower.height - later), uint8(round.conduct.proofs), uint8(round.conduct.run));
        if (round.excused != 0) Judgement.count(round.conduct, proven | round.excused, time.judgedSlots);
        uint256 before = tower.sentence;
        bool isNewcomer = tower.registeredSlot > time.judgedSlot - time.judgedSlots;
        uint256 toServe = Judgement.sentence(round.rules, before, tower.proofs, round.conduct, time.judgedSlots, isNewcomer);
        if (toServe == 0 && REGISTRY.standingOf(round.zone, tower.nodeKey) != Admission.Admitted) toServe = round.rules.sentenceEpochs;
        tower.sentence = uint8(toServe);
        if (before == 0 && toServe != 0) emit NodeJailed(tower.operator, time.epoch, tower.run, time.judgedSlots, toServe);
        if (before != 0 && toServe == 0) emit NodeReleased(tower.operator, time.epoch);
    }

    /// @dev Runs in one step, so that readers never see a partial node set.
    function _elect(string memory name, uint32 epoch) private {
        Heap.Uint256Heap storage retained = towersV2().retained;
        uint256 open = _seats.length();
        address[] memory operators = new address[](open + retained.length());
        uint256 count;
        uint32 lowest;
        for (uint256 i; i < operators.length; i++) {
            Tower storage tower = _towers[uint64(i < open ? _seats.tree[i] : retained.tree[i - open])];
            if (tower.operator == address(0)) continue; // deregistered since it was judged
            tower.electedAt = epoch;
            if (count == 0 || tower.judgedHeight < lowest) lowest = tower.judgedHeight;
            operators[count++] = tower.operator;
        }
        assembly ("memory-safe") {
            mstore(operators, count)
        }
        _zones[name].election = Election(epoch, uint16(count), lowest);
        (towersV2().tallest[name], towersV2().tallestSoFar) = (towersV2().tallestSoFar, 0);
        _seats.clear();
        retained.clear();
        emit NodeSetElected(keccak256(bytes(name)), epoch, name, operators);
    }

    function _leaveZone(Zone storage zone) private {
        _nextTower = 0;
        if (zone.towers.length != 0) {
            _nextZone++;
            return;
        }
        zone.listed = false;
        _zoneNames[_nextZone] = _zoneNames[_zoneNames.length - 1];
        _zoneNames.pop();
    }
}
