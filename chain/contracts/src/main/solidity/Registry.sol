// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Multicall} from "@openzeppelin/contracts/utils/Multicall.sol";
import {EnumerableSet} from "@openzeppelin/contracts/utils/structs/EnumerableSet.sol";
import {Attestations} from "./Attestations.sol";
import {Names} from "./Names.sol";
import {Admission, BondAdmissions, Entry, Kind, TIME_TOWERS_ADDRESS, TowerAdmissions} from "./RegistryTypes.sol";
import {SystemCalled} from "./SystemCalled.sol";

/// @notice The registry of regions and zones, and of the nodes that each zone's owner has admitted. It holds no funds.
contract Registry is Attestations, TowerAdmissions, BondAdmissions, Multicall, SystemCalled {
    using EnumerableSet for EnumerableSet.AddressSet;

    /// @dev A tower from version 1 has no name here. It counts as admitted until its key is revoked.
    struct Nodes {
        mapping(string node => address nodeKey) keyOf;
        mapping(address nodeKey => string node) nameOf;
        mapping(address nodeKey => bool) isRevoked;
        mapping(address nodeKey => uint256) revocations;
        EnumerableSet.AddressSet admitted;
    }

    mapping(string zone => Nodes) private _nodes;
    /// @notice Accounts of a development network that may register one tower without admission, in a new zone or in one of the registrar.
    mapping(address operator => bool) public isFoundingOperator;

    event NodeAdmitted(address indexed nodeKey, string zone, string node);
    event NodeRevoked(address indexed nodeKey, string zone);

    /// @notice A zone has one key for a name, and one name for a key. Revoke this admission first.
    error AlreadyAdmitted(string node, address nodeKey);
    error NotAdmitted(string zone, address nodeKey);
    error ZeroNodeKey();

    /// @notice The node calls this when it installs the contract, once for each batch of operators.
    function migrate(address founder, address[] calldata foundingOperators) external onlySystem {
        _founder = founder;
        for (uint256 i; i < foundingOperators.length; i++) {
            isFoundingOperator[foundingOperators[i]] = true;
        }
    }

    /// @notice Lets the node with this name and key build a tower in the caller's zone.
    function admit(string calldata zone, string calldata node, address nodeKey) external {
        _owned(Kind.Zone, zone);
        _admit(zone, node, nodeKey);
    }

    /// @notice The node's tower stops growing and earning at once, and the next election jails it.
    function revoke(string calldata zone, address nodeKey) external {
        _owned(Kind.Zone, zone);
        Nodes storage nodes = _nodes[zone];
        delete nodes.keyOf[nodes.nameOf[nodeKey]];
        delete nodes.nameOf[nodeKey];
        nodes.isRevoked[nodeKey] = true;
        nodes.revocations[nodeKey]++;
        nodes.admitted.remove(nodeKey);
        emit NodeRevoked(nodeKey, zone);
    }

    /// @notice Registers a zone that has towers but no entry, as a live zone of the registrar.
    function adopt(string calldata zone) public {
        _authorize(TIME_TOWERS_ADDRESS);
        if (_entries[Kind.Zone][zone].owner == address(0)) _create(Kind.Zone, zone, registrar()).live = true;
    }

    /// @notice Reverts unless this tower may be registered.
    /// @return isFounding whether the operator has used its right as a founding operator
    function enroll(string calldata zone, string calldata node, address nodeKey, address operator) external returns (bool isFounding) {
        _authorize(TIME_TOWERS_ADDRESS);
        if (admissionOf(zone, node, nodeKey, operator) != Admission.Admitted) revert NotAdmitted(zone, nodeKey);
        if (_nodes[zone].keyOf[node] == nodeKey) return false;
        delete isFoundingOperator[operator];
        adopt(zone);
        _admit(zone, node, nodeKey);
        return true;
    }

    /// @notice Whether this operator may register a tower for this node.
    function admissionOf(string memory zone, string memory node, address nodeKey, address operator) public view returns (Admission) {
        address owner = _entries[Kind.Zone][zone].owner;
        if (owner == address(0)) return isFoundingOperator[operator] ? Admission.Admitted : Admission.UnknownZone;
        Admission standing = standingOf(zone, nodeKey);
        if (standing != Admission.Admitted) return standing;
        address admitted = _nodes[zone].keyOf[node];
        bool isAdmitted = admitted == address(0) ? isFoundingOperator[operator] && owner == registrar() : admitted == nodeKey;
        return isAdmitted ? Admission.Admitted : Admission.NotAdmitted;
    }

    /// @notice Whether a tower that is already registered may continue. Its zone may be from version 1, and not adopted yet.
    function standingOf(string memory zone, address nodeKey) public view returns (Admission) {
        Entry storage entry = _entries[Kind.Zone][zone];
        if (entry.owner != address(0) && !entry.live) return Admission.PlannedZone;
        return _nodes[zone].isRevoked[nodeKey] ? Admission.Revoked : Admission.Admitted;
    }

    /// @notice The key that is admitted under this name, or zero.
    function nodeKeyOf(string calldata zone, string calldata node) external view returns (address) {
        return _nodes[zone].keyOf[node];
    }

    function membershipOf(string calldata zone, address nodeKey) external view returns (bool isAdmitted, uint256 revocations) {
        return (bytes(_nodes[zone].nameOf[nodeKey]).length != 0, _nodes[zone].revocations[nodeKey]);
    }

    /// @notice The keys that were admitted under version 3 or later, and have not been revoked.
    function admittedKeys(string calldata zone) external view returns (address[] memory) {
        return _nodes[zone].admitted.values();
    }

    function _admit(string memory zone, string memory node, address nodeKey) private {
        Names.check(node, Names.MAX_NODE_LETTERS);
        if (nodeKey == address(0)) revert ZeroNodeKey();
        Nodes storage nodes = _nodes[zone];
        address holder = nodes.keyOf[node];
        if (holder == nodeKey) return;
        if (holder != address(0)) revert AlreadyAdmitted(node, holder);
        if (bytes(nodes.nameOf[nodeKey]).length != 0) revert AlreadyAdmitted(nodes.nameOf[nodeKey], nodeKey);
        nodes.keyOf[node] = nodeKey;
        nodes.nameOf[nodeKey] = node;
        delete nodes.isRevoked[nodeKey];
        nodes.admitted.add(nodeKey);
        emit NodeAdmitted(nodeKey, zone, node);
    }
}
