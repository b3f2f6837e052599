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

/// @notice What the chain does: count slots, and at an epoch's end judge every tower and elect every zone's nodes.
abstract contract Elections is Towers, SystemCalled {
    using Heap for Heap.Uint256Heap;

    /// @dev The bits of Tower.covered.
    uint256 private constant REMEMBERED_SLOTS = 128;
    /// @dev Of a longer epoch the last ones count.
    uint256 private constant MAX_JUDGED_SLOTS = 64;
    /// @dev Genesis has checked that one step and an election fit into half a block at these prices.
    uint256 private constant STEP_GAS = 500_000;
    uint256 private constant SEAT_GAS = 15_000;

    /// @dev What applies to all towers of the zone that is being judged. `conduct` is scratch space.
    struct Round {
        Rules rules;
        Clock time;
        string zone;
        uint32 previousEpoch;
        uint32 tallest;
        uint256 excused;
        Judgement.Conduct conduct;
    }

    /// @dev Where the judgement goes on.
    uint64 private _nextZone;
    uint64 private _nextTower;
    address private _clerk;
    uint256 private _randomness;
    /// @dev The best tickets so far for the places that incumbents do not retain, with the worst on top. An upgrade in the middle of a
    /// judgement finds ranks of version 1 here, which also end in the id of a tower.
    Heap.Uint256Heap private _seats;

    /// @param operators in no order
    event NodeSetElected(bytes32 indexed zoneHash, uint32 indexed epoch, string zone, address[] operators);
    event NodeJailed(address indexed operator, uint32 indexed epoch, uint256 run, uint256 slots, uint256 sentenceEpochs);
    event NodeReleased(address indexed operator, uint32 indexed epoch);

    /// @notice Only the chain's own transaction may judge.
    error OnlyClerk(address caller);

    /// @notice In the first block of each slot; the value is what all towers together can earn in it.
    function beginSlot() external payable onlySystem {
        // time waits for a judgement so slow that towers would forget its slots
        if (clock.judging && clock.slot - clock.judgedSlot + clock.judgedSlots >= REMEMBERED_SLOTS) return;
        Outages.recordSlot(towersV2().restarts, ++clock.slot, uint64(block.timestamp / _rules.slotSeconds));
        clock.reward = uint128(Math.min(_rules.maxReward, msg.value / Math.max(1, listedTowers)));
    }

    /// @notice In the last block of an epoch: begins the judgement of the slots whose grace is over. No proof can change them any more, so that it
    /// does not matter how many blocks it takes.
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

    /// @notice Names the sender of this block's `judge`, and gives it the money for its gas.
    function appoint(address clerk) external payable onlySystem {
        _clerk = clerk;
        Address.sendValue(payable(clerk), msg.value);
    }

    /// @notice Goes on with the judgement as far as the gas reaches. A transaction, because only those have receipts in which people find events.
    /// @dev The argument makes each such transaction another one.
    function judge(bytes32) external {
        if (msg.sender != _clerk) revert OnlyClerk(msg.sender);
        Round memory round;
        (round.rules, round.time) = (_rules, clock);
        while (clock.judging && _judgeZone(round)) {
            clock.judging = _nextZone < _zoneNames.length;
        }
    }

    /// @return whether the zone at hand is done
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

    /// @return whether it stays in its zone's list
    function _judgeTower(uint64 id, Round memory round) private returns (bool) {
        Tower storage tower = _towers[id];
        if (tower.operator == address(0)) return false;
        if (tower.registeredSlot >= round.time.judgedSlot) return true;
        _sentence(tower, round);
        if (tower.judgedHeight > towersV2().tallestSoFar) towersV2().tallestSoFar = tower.judgedHeight;
        // An outage keeps a candidate in the draw, but does not make one.
        uint256 proofs = tower.verdict == Verdict.Candidate ? round.conduct.proofs : tower.proofs;
        Verdict verdict = Judgement.verdict(round.rules, tower.sentence, proofs, round.time.judgedSlots, tower.operator.balance);
        tower.verdict = verdict;
        if (verdict == Verdict.Candidate) {
            uint256 ticket = Lottery.ticket(tower.judgedHeight, round.tallest, _randomness, id);
            bool isIncumbent = round.previousEpoch != 0 && tower.electedAt == round.previousEpoch;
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

    /// @dev This is one step, so that no reader sees half of a node set.
    function _elect(string memory name, uint32 epoch) private {
        Heap.Uint256Heap storage retained = towersV2().retained;
        uint256 open = _seats.length();
        address[] memory operators = new address[](open + retained.length());
        uint256 count;
        uint32 lowest;
        for (uint256 i; i < operators.length; i++) {
            Tower storage tower = _towers[uint64(i < open ? _seats.tree[i] : retained.tree[i - open])];
            if (tower.operator == address(0)) continue; // has left since it was judged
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
