// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";
import {ECDSA} from "@openzeppelin/contracts/utils/cryptography/ECDSA.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Names} from "./Names.sol";
import {Outages} from "./Outages.sol";
import {Admission, REGISTRY_ADDRESS, TowerAdmissions, TowerAttestations} from "./RegistryTypes.sol";
import {TowerProofs} from "./TowerProofs.sol";
import {Holding, towersV2} from "./TowerStorage.sol";
import {Clock, Election, Rules, Tower} from "./TowerTypes.sol";

/// @notice Lets operators register towers, submit proofs and deregister.
abstract contract Towers is ReentrancyGuardTransient {
    TowerAdmissions internal constant REGISTRY = TowerAdmissions(REGISTRY_ADDRESS);
    TowerAttestations internal constant ATTESTATIONS = TowerAttestations(REGISTRY_ADDRESS);
    /// @dev The part of a proof's cost that the contract cannot measure: the transaction, its data, the payments and a small tip.
    uint256 private constant UNMEASURED_GAS = 100_000;

    /// @dev Operators only append to the zone and tower lists, and only the judgement removes entries, so it can resume by index in a later block.
    struct Zone {
        uint64[] towers;
        Election election;
        bool listed;
    }

    Rules internal _rules;
    Clock public clock;
    /// @notice The magnitude of the discriminant of all proofs.
    bytes public discriminant;
    /// @notice The total length of all zones' tower lists.
    uint64 public listedTowers;
    uint64 private _lastId;
    string[] internal _zoneNames;
    mapping(string name => Zone) internal _zones;
    mapping(uint64 id => Tower) internal _towers;
    /// @dev Kept after deregistration.
    mapping(address operator => uint64 id) internal _idOf;
    mapping(address nodeKey => uint64 id) internal _idOfNode;

    event TowerRegistered(address indexed operator, address indexed nodeKey, string zone, string node);
    event ProofAccepted(address indexed operator, uint32 height, uint32 slot, uint256 reward);
    event TowerLeft(address indexed operator, uint32 height);
    event TowerOffered(address indexed operator, address indexed to);
    event TowerTransferred(address indexed operator, address indexed to);

    /// @notice An operator can have only one tower.
    error AlreadyRegistered(address operator);
    /// @notice A node can have only one tower.
    error NodeKeyTaken(address nodeKey);
    /// @notice The node's key has not signed this registration.
    error NotSignedByNode(address nodeKey);
    error WrongBond(uint256 value, uint256 bond);
    error NotAdmitted(string zone, address nodeKey);
    error NotAuthorized(address caller, address required);
    error BalanceTooLow(uint256 balance, uint256 least);
    error NoTower(address operator);
    error WrongHeight(uint32 height, uint32 next);
    /// @notice The proof does not build on the tower's tip.
    error WrongTip(bytes32 given, bytes32 tip);
    /// @notice The current slot already has a proof.
    error SlotUsed(uint32 slot);
    error BadProof();

    /// @notice Registers the sender's tower, starting with the next slot. The value is the bond, which equals the minimum balance.
    /// A founding operator may omit it, and builds it from rewards as towers from version 1 do.
    /// @param signature by the node's key, over keccak256(abi.encode(chain id, this contract, operator, keccak256(zone), keccak256(node)))
    function register(string memory zone, string memory node, address nodeKey, bytes memory signature) external payable nonReentrant {
        if (_towers[_idOf[msg.sender]].operator != address(0)) revert AlreadyRegistered(msg.sender);
        if (_idOfNode[nodeKey] != 0) revert NodeKeyTaken(nodeKey);
        if (msg.sender.balance < _rules.minBalance) revert BalanceTooLow(msg.sender.balance, _rules.minBalance);
        Names.check(zone, Names.MAX_ZONE_LETTERS);
        Names.check(node, Names.MAX_NODE_LETTERS);
        bytes32 binding = keccak256(abi.encode(block.chainid, this, msg.sender, keccak256(bytes(zone)), keccak256(bytes(node))));
        if (ECDSA.recover(binding, signature) != nodeKey) revert NotSignedByNode(nodeKey);
        bool isFounding = REGISTRY.enroll(zone, node, nodeKey, msg.sender);
        if (msg.value != _rules.minBalance && !(isFounding && msg.value == 0)) revert WrongBond(msg.value, _rules.minBalance);

        uint64 id = ++_lastId;
        // An operator that registers again keeps the owner of its previous tower.
        towersV2().holdings[id] = Holding(_holding(msg.sender).owner, address(0), msg.value);
        towersV2().bondedWei += msg.value;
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

    /// @notice Adds a proof to the sender's tower for its earliest open slot, and pays the reward if the zone attests the node's service.
    /// @param candidate together with b, identifies the input form that TowerProofs derives from the tip
    function submit(uint32 height, bytes32 tip, uint16 candidate, uint256 b, bytes calldata proof) external nonReentrant {
        uint256 gasAtStart = gasleft();
        Tower storage tower = _standing(msg.sender);
        if (REGISTRY.standingOf(tower.zone, tower.nodeKey) != Admission.Admitted) revert NotAdmitted(tower.zone, tower.nodeKey);
        if (height != tower.height + 1) revert WrongHeight(height, tower.height + 1);
        if (tip != tower.tip) revert WrongTip(tip, tower.tip);
        if (tower.lastSlot == clock.slot) revert SlotUsed(clock.slot);
        if (!TowerProofs.verify(discriminant, _rules.squarings, TowerProofs.prime(tip, candidate), b, proof)) revert BadProof();
        // Include this block's randomness, so that the next proof cannot be started early.
        tower.tip = sha256(abi.encodePacked(tip, TowerProofs.output(proof, discriminant.length), block.prevrandao));
        uint256 reward = _grow(tower);
        _distribute(reward, (gasAtStart - gasleft() + UNMEASURED_GAS) * block.basefee);
    }

    /// @notice Deregisters the sender's tower and pays the bond to its owner. The height is lost, so that leaving cannot bypass jail.
    function deregister() external {
        _end(msg.sender);
    }

    /// @notice Lets the owner deregister a tower, even after losing the machine and its keys.
    function retire(address operator) external {
        _authorize(_ownerOf(operator));
        _end(operator);
    }

    /// @notice Offers a tower's rewards and bond to another account. After the transfer, the operator's key cannot redirect them.
    function offerTower(address operator, address to) external {
        _standing(operator);
        _authorize(_ownerOf(operator));
        _holding(operator).offeredOwner = to;
        emit TowerOffered(operator, to);
    }

    function acceptTower(address operator) external {
        _standing(operator);
        Holding storage holding = _holding(operator);
        _authorize(holding.offeredOwner);
        (holding.owner, holding.offeredOwner) = (msg.sender, address(0));
        emit TowerTransferred(operator, msg.sender);
    }

    function holdingOf(address operator) external view returns (Holding memory holding) {
        holding = _holding(operator);
        holding.owner = _ownerOf(operator);
    }

    function _end(address operator) private nonReentrant {
        Tower storage tower = _standing(operator);
        tower.operator = address(0);
        delete _idOfNode[tower.nodeKey];
        uint256 bond = _holding(operator).bond;
        _holding(operator).bond = 0;
        towersV2().bondedWei -= bond;
        emit TowerLeft(operator, tower.height);
        _pay(_ownerOf(operator), bond);
    }

    function _grow(Tower storage tower) private returns (uint256 reward) {
        uint32 slot = uint32(Math.max(tower.lastSlot + 1, Math.saturatingSub(clock.slot, _rules.graceSlots)));
        tower.covered = tower.covered << (slot - tower.lastSlot) | 1;
        tower.lastSlot = slot;
        tower.height++;
        if (!tower.listed) _list(_idOf[msg.sender], tower);
        Outages.recordProof(towersV2().silence[tower.zone], slot);
        (uint32 expirySlot, bool isServing) = ATTESTATIONS.serviceOf(tower.zone, tower.nodeKey);
        if (isServing && clock.slot < expirySlot) reward = Math.min(clock.reward, address(this).balance - towersV2().bondedWei);
        tower.earned += reward;
        emit ProofAccepted(msg.sender, tower.height, slot, reward);
    }

    /// @dev The operator is refunded its gas first, so that it keeps the minimum balance. The owner earns only once the bond is complete.
    function _distribute(uint256 reward, uint256 gasCost) private {
        Holding storage holding = _holding(msg.sender);
        uint256 unrefunded = towersV2().unrefundedWei[_idOf[msg.sender]];
        uint256 refund = Math.min(reward, gasCost + unrefunded);
        if (reward == 0 || unrefunded != 0) towersV2().unrefundedWei[_idOf[msg.sender]] = gasCost + unrefunded - refund;
        uint256 withheld = Math.min(reward - refund, _rules.minBalance - holding.bond);
        if (withheld != 0) {
            holding.bond += withheld;
            towersV2().bondedWei += withheld;
        }
        address owner = _ownerOf(msg.sender);
        if (owner == msg.sender) return _pay(owner, reward - withheld);
        _pay(msg.sender, refund);
        _pay(owner, reward - refund - withheld);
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

    function _standing(address operator) private view returns (Tower storage tower) {
        tower = _towers[_idOf[operator]];
        if (tower.operator == address(0)) revert NoTower(operator);
    }

    function _holding(address operator) private view returns (Holding storage) {
        return towersV2().holdings[_idOf[operator]];
    }

    function _ownerOf(address operator) private view returns (address) {
        address owner = _holding(operator).owner;
        return owner == address(0) ? operator : owner;
    }

    function _authorize(address required) private view {
        if (msg.sender != required) revert NotAuthorized(msg.sender, required);
    }

    function _pay(address to, uint256 amount) private {
        if (amount != 0) Address.sendValue(payable(to), amount);
    }
}
