// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {EnumerableSet} from "@openzeppelin/contracts/utils/structs/EnumerableSet.sol";
import {Directory} from "./Directory.sol";
import {Kind, SlotClock, TIME_TOWERS_ADDRESS, TowerAttestations} from "./RegistryTypes.sol";

/// @notice Records which nodes of a zone are in service. A zone sends only changes, and each call renews its whole list.
abstract contract Attestations is Directory, TowerAttestations {
    using EnumerableSet for EnumerableSet.AddressSet;

    /// @dev Slots do not pass while the chain is down, so its outage expires nothing.
    uint32 private constant VALID_SLOTS = 60;

    /// @param expirySlot the first slot that is not covered, or zero before the first attestation
    /// @param attesterOf by owner, so that an appointment does not apply to the next owner
    struct Attestation {
        uint32 expirySlot;
        EnumerableSet.AddressSet serving;
        mapping(address owner => address) attesterOf;
    }

    event ServiceChanged(address indexed nodeKey, string zone, bool isServing);
    event AttesterAppointed(address indexed attester, string zone);

    /// @notice Lets one more account attest, and passes the value on to it for gas. Zero ends the appointment.
    function appointAttester(string calldata zone, address attester) external payable {
        _owned(Kind.Zone, zone);
        _attestation(zone).attesterOf[msg.sender] = attester;
        emit AttesterAppointed(attester, zone);
        if (msg.value != 0) Address.sendValue(payable(attester == address(0) ? msg.sender : attester), msg.value);
    }

    function attest(string calldata zone, address[] calldata added, address[] calldata removed) external {
        if (!mayAttest(zone, msg.sender)) _owned(Kind.Zone, zone);
        Attestation storage attestation = _attestation(zone);
        for (uint256 i; i < added.length; i++) {
            if (attestation.serving.add(added[i])) emit ServiceChanged(added[i], zone, true);
        }
        for (uint256 i; i < removed.length; i++) {
            if (attestation.serving.remove(removed[i])) emit ServiceChanged(removed[i], zone, false);
        }
        attestation.expirySlot = SlotClock(TIME_TOWERS_ADDRESS).clock() + VALID_SLOTS;
    }

    /// @dev A deployed ZoneDelegation cannot pass on a new kind of call, so its delegate calls this contract directly.
    function mayAttest(string calldata zone, address account) public view returns (bool) {
        address owner = _entries[Kind.Zone][zone].owner;
        if (owner == address(0) || account == address(0)) return false;
        if (account == owner || account == _attestation(zone).attesterOf[owner]) return true;
        (bool ran, bytes memory answer) = owner.staticcall(abi.encodeWithSignature("delegate()"));
        return ran && answer.length == 32 && uint256(bytes32(answer)) == uint160(account);
    }

    function attestationOf(string calldata zone) external view returns (uint32 expirySlot, address[] memory serving) {
        return (_attestation(zone).expirySlot, _attestation(zone).serving.values());
    }

    function serviceOf(string calldata zone, address nodeKey) external view returns (uint32 expirySlot, bool isServing) {
        Attestation storage attestation = _attestation(zone);
        return (attestation.expirySlot, attestation.serving.contains(nodeKey));
    }

    /// @dev This state has a namespace of its own, because the registry's variables of version 2 must keep their slots.
    function _attestation(string calldata zone) private pure returns (Attestation storage attestation) {
        bytes32 slot = keccak256(abi.encodePacked(zone, keccak256("statemesh.attestations.v3")));
        assembly {
            attestation.slot := slot
        }
    }
}
