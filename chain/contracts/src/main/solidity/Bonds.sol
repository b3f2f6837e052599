// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {ECDSA} from "@openzeppelin/contracts/utils/cryptography/ECDSA.sol";
import {Names} from "./Names.sol";
import {BondAdmissions, REGISTRY_ADDRESS} from "./RegistryTypes.sol";

/// @notice Holds the bonds with which nodes apply to open zones. Only its payer can ever receive a bond.
contract Bonds {
    BondAdmissions private constant REGISTRY = BondAdmissions(REGISTRY_ADDRESS);
    /// @dev A zone that has just enrolled a node has this long to admit it.
    uint256 private constant APPLICANT_NOTICE = 5 minutes;
    uint256 private constant MEMBER_NOTICE = 7 days;

    /// @param noticeAt zero unless the payer has given notice
    /// @param revocations how often the zone had revoked the key at the latest lock
    struct Bond {
        address payer;
        uint64 noticeAt;
        uint256 revocations;
        uint256 amount;
    }

    mapping(string zone => mapping(address nodeKey => Bond)) private _bonds;
    mapping(string zone => mapping(address nodeKey => uint256 amount)) private _withdrawn;
    /// @notice Counts a key's locks, so that an earlier payer cannot use its signature again.
    mapping(address nodeKey => uint64) public nonceOf;

    event BondLocked(address indexed nodeKey, address indexed payer, string zone, uint256 amount);
    event NoticeGiven(address indexed nodeKey, address indexed payer, string zone);
    event BondReturned(address indexed nodeKey, address indexed payer, string zone, uint256 amount);

    error NotSignedByNode(address nodeKey);
    error NoBond(address nodeKey);
    /// @notice The zone checked the amount when the node applied, so an admitted key cannot replace its bond with a smaller one.
    error StillAdmitted(uint256 least);
    error BondOfAnotherPayer(address payer);
    /// @param returnableAt zero if the payer has not given notice
    error BondHeld(uint256 returnableAt);

    /// @notice Adds the value to the sender's bond for this key. It cancels a notice, and the effect of earlier revocations.
    /// @param signature by the node's key, over keccak256(abi.encode(chain id, this contract, payer, keccak256(zone), nonce))
    function lock(string calldata zone, address nodeKey, bytes calldata signature) external payable {
        Names.check(zone, Names.MAX_ZONE_LETTERS);
        bytes32 binding = keccak256(abi.encode(block.chainid, this, msg.sender, keccak256(bytes(zone)), nonceOf[nodeKey]++));
        if (ECDSA.recover(binding, signature) != nodeKey) revert NotSignedByNode(nodeKey);
        Bond storage bond = _bonds[zone][nodeKey];
        if (bond.payer != address(0) && bond.payer != msg.sender) revert BondOfAnotherPayer(bond.payer);
        (bool isAdmitted, uint256 revocations) = REGISTRY.membershipOf(zone, nodeKey);
        if (isAdmitted && bond.amount + msg.value < _withdrawn[zone][nodeKey]) revert StillAdmitted(_withdrawn[zone][nodeKey]);
        delete _withdrawn[zone][nodeKey];
        _bonds[zone][nodeKey] = Bond(msg.sender, 0, revocations, bond.amount + msg.value);
        emit BondLocked(nodeKey, msg.sender, zone, bond.amount);
    }

    /// @notice Starts the notice period, unless it has started already.
    function giveNotice(string calldata zone, address nodeKey) external {
        Bond storage bond = _own(zone, nodeKey);
        if (bond.noticeAt != 0) return;
        bond.noticeAt = uint64(block.timestamp);
        emit NoticeGiven(nodeKey, msg.sender, zone);
    }

    function withdraw(string calldata zone, address nodeKey) external {
        _own(zone, nodeKey);
        (, uint256 amount, uint256 returnableAt) = bondOf(zone, nodeKey);
        if (returnableAt == 0 || returnableAt > block.timestamp) revert BondHeld(returnableAt);
        delete _bonds[zone][nodeKey];
        _withdrawn[zone][nodeKey] = amount;
        emit BondReturned(nodeKey, msg.sender, zone, amount);
        Address.sendValue(payable(msg.sender), amount);
    }

    /// @return payer zero if there is no bond
    /// @return amount in wei
    /// @return returnableAt zero while the bond backs an application, and 1 if the zone has released it by revoking the key
    function bondOf(string calldata zone, address nodeKey) public view returns (address payer, uint256 amount, uint256 returnableAt) {
        Bond storage bond = _bonds[zone][nodeKey];
        (bool isAdmitted, uint256 revocations) = REGISTRY.membershipOf(zone, nodeKey);
        if (!isAdmitted && revocations != bond.revocations) returnableAt = 1;
        else if (bond.noticeAt != 0) returnableAt = bond.noticeAt + (isAdmitted ? MEMBER_NOTICE : APPLICANT_NOTICE);
        return (bond.payer, bond.amount, returnableAt);
    }

    function _own(string calldata zone, address nodeKey) private view returns (Bond storage bond) {
        bond = _bonds[zone][nodeKey];
        if (bond.payer == address(0)) revert NoBond(nodeKey);
        if (bond.payer != msg.sender) revert BondOfAnotherPayer(bond.payer);
    }
}
