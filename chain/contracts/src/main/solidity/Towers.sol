// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {ECDSA} from "@openzeppelin/contracts/utils/cryptography/ECDSA.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {TowerProofs} from "./TowerProofs.sol";
import {Clock, Election, Rules, Tower} from "./TowerTypes.sol";

/// @notice What operators do: begin a tower, make it grow, end it.
abstract contract Towers {
    uint256 private constant MAX_ZONE_LETTERS = 63;
    uint256 private constant MAX_NODE_LETTERS = 253;

    /// @dev Operators only add to the lists of zones and towers, and only the judgement takes from them: it finds its place again a block later.
    struct Zone {
        uint64[] towers;
        Election election;
        bool listed;
    }

    Rules internal _rules;
    Clock public clock;
    /// @notice The magnitude of the discriminant of all proofs.
    bytes public discriminant;
    /// @notice How many towers the lists of all zones have.
    uint64 public listedTowers;
    uint64 private _lastId;
    string[] internal _zoneNames;
    mapping(string name => Zone) internal _zones;
    mapping(uint64 id => Tower) internal _towers;
    /// @dev Stays when the tower leaves.
    mapping(address operator => uint64 id) internal _idOf;
    mapping(address nodeKey => uint64 id) internal _idOfNode;

    event TowerRegistered(address indexed operator, address indexed nodeKey, string zone, string node);
    event ProofAccepted(address indexed operator, uint32 height, uint32 slot, uint256 reward);
    event TowerLeft(address indexed operator, uint32 height);

    /// @notice A key has one tower.
    error AlreadyRegistered(address operator);
    /// @notice A node has one tower.
    error NodeKeyTaken(address nodeKey);
    /// @notice The node's key has not signed this registration.
    error NotSignedByNode(address nodeKey);
    /// @notice A name has 1 to `most` of a-z, 0-9, - and the dot.
    error BadName(string name, uint256 most);
    error BalanceTooLow(uint256 balance, uint256 least);
    error NoTower(address operator);
    error WrongHeight(uint32 height, uint32 next);
    /// @notice The proof builds on something else than the tower's latest one.
    error WrongTip(bytes32 given, bytes32 tip);
    /// @notice The running slot has its proof; wait for the next.
    error SlotUsed(uint32 slot);
    error BadProof();

    /// @notice Begins the sender's tower; its first slot is the next one.
    /// @param signature of the node's key, over keccak256(abi.encode(chain id, this contract, operator, keccak256(zone), keccak256(node)))
    function register(string memory zone, string memory node, address nodeKey, bytes memory signature) external {
        if (_towers[_idOf[msg.sender]].operator != address(0)) revert AlreadyRegistered(msg.sender);
        if (_idOfNode[nodeKey] != 0) revert NodeKeyTaken(nodeKey);
        if (msg.sender.balance < _rules.minBalance) revert BalanceTooLow(msg.sender.balance, _rules.minBalance);
        _checkName(zone, MAX_ZONE_LETTERS);
        _checkName(node, MAX_NODE_LETTERS);
        bytes32 binding = keccak256(abi.encode(block.chainid, this, msg.sender, keccak256(bytes(zone)), keccak256(bytes(node))));
        if (ECDSA.recover(binding, signature) != nodeKey) revert NotSignedByNode(nodeKey);

        uint64 id = ++_lastId;
        _idOf[msg.sender] = id;
        _idOfNode[nodeKey] = id;
        Tower storage tower = _towers[id];
        tower.operator = msg.sender;
        tower.lastSlot = clock.slot;
        tower.registeredSlot = clock.slot;
        tower.tip = sha256(abi.encodePacked(binding, id, block.prevrandao));
        tower.nodeKey = nodeKey;
        tower.zone = zone;
        tower.node = node;
        _list(id, tower);
        emit TowerRegistered(msg.sender, nodeKey, zone, node);
    }

    /// @notice Adds a proof to the sender's tower, for the earliest slot that is still open to it, and pays the reward.
    /// @param candidate with b: the proof's input, as TowerProofs hashes it from the tip
    function submit(uint32 height, bytes32 tip, uint16 candidate, uint256 b, bytes calldata proof) external {
        Tower storage tower = _own();
        if (height != tower.height + 1) revert WrongHeight(height, tower.height + 1);
        if (tip != tower.tip) revert WrongTip(tip, tower.tip);
        if (tower.lastSlot == clock.slot) revert SlotUsed(clock.slot);
        if (!TowerProofs.verify(discriminant, _rules.squarings, TowerProofs.prime(tip, candidate), b, proof)) revert BadProof();
        // with this block's randomness, so that nobody can have begun the next proof
        tower.tip = sha256(abi.encodePacked(tip, TowerProofs.output(proof, discriminant.length), block.prevrandao));
        _grow(tower);
    }

    /// @notice Ends the sender's tower. Its height is lost: else leaving would be a way around jail.
    function deregister() external {
        Tower storage tower = _own();
        tower.operator = address(0);
        delete _idOfNode[tower.nodeKey];
        emit TowerLeft(msg.sender, tower.height);
    }

    function _grow(Tower storage tower) private {
        uint32 slot = uint32(Math.max(tower.lastSlot + 1, Math.saturatingSub(clock.slot, _rules.graceSlots)));
        tower.covered = tower.covered << (slot - tower.lastSlot) | 1;
        tower.lastSlot = slot;
        tower.height++;
        if (!tower.listed) _list(_idOf[msg.sender], tower);
        uint256 reward = Math.min(clock.reward, address(this).balance);
        tower.earned += reward;
        emit ProofAccepted(msg.sender, tower.height, slot, reward);
        Address.sendValue(payable(msg.sender), reward);
    }

    function _list(uint64 id, Tower storage tower) private {
        Zone storage zone = _zones[tower.zone];
        if (!zone.listed) {
            zone.listed = true;
            _zoneNames.push(tower.zone);
        }
        zone.towers.push(id);
        tower.listed = true;
        listedTowers++;
    }

    function _own() private view returns (Tower storage tower) {
        tower = _towers[_idOf[msg.sender]];
        if (tower.operator == address(0)) revert NoTower(msg.sender);
    }

    /// @dev Names of strangers are shown in everybody's terminal.
    function _checkName(string memory name, uint256 most) private pure {
        bytes memory letters = bytes(name);
        if (letters.length == 0 || letters.length > most) revert BadName(name, most);
        for (uint256 i; i < letters.length; i++) {
            bytes1 c = letters[i];
            if (!(c >= "a" && c <= "z" || c >= "0" && c <= "9" || c == "-" || c == ".")) revert BadName(name, most);
        }
    }
}
