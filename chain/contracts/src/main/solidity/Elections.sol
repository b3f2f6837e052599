// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Heap} from "@openzeppelin/contracts/utils/structs/Heap.sol";
import {Judgement} from "./Judgement.sol";
import {SystemCalled} from "./SystemCalled.sol";
import {Towers} from "./Towers.sol";
import {Clock, Election, Rules, Tower, Verdict} from "./TowerTypes.sol";

/// @notice What the chain does: count slots, and at an epoch's end judge every tower and elect every zone's nodes.
abstract contract Elections is Towers, SystemCalled {
    using Heap for Heap.Uint256Heap;

    /// @dev The bits of Tower.covered.
    uint256 private constant REMEMBERED_SLOTS = 128;
    /// @dev Of a longer epoch the last ones count.
    uint256 internal constant MAX_JUDGED_SLOTS = 64;
    uint256 internal constant STEP_GAS = 500_000;
    uint256 internal constant SEAT_GAS = 15_000;

    /// @dev Where the judgement goes on.
    uint64 private _nextZone;
    uint64 private _nextTower;
    address private _clerk;
    uint256 private _randomness;
    /// @dev Ranks of the best candidates so far of the zone at hand, the worst on top.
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
        clock.slot++;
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
        Rules memory rules = _rules;
        Clock memory time = clock;
        while (clock.judging && _judgeZone(rules, time)) {
            clock.judging = _nextZone < _zoneNames.length;
        }
    }

    /// @return whether the zone at hand is done
    function _judgeZone(Rules memory rules, Clock memory time) private returns (bool) {
        string memory name = _zoneNames[_nextZone];
        uint64[] storage ids = _zones[name].towers;
        uint256 reserve = STEP_GAS + SEAT_GAS * rules.maxNodes;
        uint256 next = _nextTower;
        while (gasleft() > reserve) {
            if (next == ids.length) {
                _elect(name, time.epoch);
                _leaveZone(_zones[name]);
                return true;
            }
            if (_judgeTower(ids[next], rules, time)) {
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
    function _judgeTower(uint64 id, Rules memory rules, Clock memory time) private returns (bool) {
        Tower storage tower = _towers[id];
        address operator = tower.operator;
        if (operator == address(0)) return false;
        if (tower.registeredSlot >= time.judgedSlot) return true;
        _sentence(tower, rules, time);
        Verdict verdict = Judgement.verdict(rules, tower.sentence, tower.proofs, time.judgedSlots, operator.balance);
        tower.verdict = verdict;
        if (verdict == Verdict.Candidate) {
            uint256 rank = Judgement.rank(tower.judgedHeight, _randomness, operator, id);
            if (_seats.length() < rules.maxNodes) _seats.insert(rank);
            else if (rank > _seats.peek()) _seats.replace(rank);
        }
        return verdict != Verdict.Jailed || uint256(tower.lastSlot) + rules.restSlots > time.judgedSlot;
    }

    function _sentence(Tower storage tower, Rules memory rules, Clock memory time) private {
        (uint256 proofs, uint256 run, uint256 later) = Judgement.conduct(tower.covered, tower.lastSlot, time.judgedSlot, time.judgedSlots);
        uint256 before = tower.sentence;
        uint256 toServe = Judgement.sentence(rules, before, proofs, run, time.judgedSlots, tower.registeredSlot > time.judgedSlot - time.judgedSlots);
        tower.judgedHeight = uint32(tower.height - later);
        tower.proofs = uint8(proofs);
        tower.run = uint8(run);
        tower.sentence = uint8(toServe);
        if (before == 0 && toServe != 0) emit NodeJailed(tower.operator, time.epoch, run, time.judgedSlots, toServe);
        if (before != 0 && toServe == 0) emit NodeReleased(tower.operator, time.epoch);
    }

    /// @dev In one step: nobody sees half of a node set.
    function _elect(string memory name, uint32 epoch) private {
        address[] memory operators = new address[](_seats.length());
        uint256 count;
        for (uint256 i; i < operators.length; i++) {
            Tower storage tower = _towers[uint64(_seats.tree[i])];
            if (tower.operator == address(0)) continue; // has left since it was judged
            tower.electedAt = epoch;
            operators[count++] = tower.operator;
        }
        assembly ("memory-safe") {
            mstore(operators, count)
        }
        _zones[name].election = Election(epoch, uint16(count), count == 0 ? 0 : _towers[uint64(_seats.peek())].judgedHeight);
        _seats.clear();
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
