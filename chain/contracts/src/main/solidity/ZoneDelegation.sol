// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {REGISTRY_ADDRESS} from "./RegistryTypes.sol";

/// @notice Holds one zone's entry in the registry for its owner, so that the owner's key can stay offline. The delegate, whose key is on
/// the zone's control machines, can only admit and revoke nodes and set the zone's endpoints. The contract holds no funds.
contract ZoneDelegation {
    bytes4 private constant ADMIT = bytes4(keccak256("admit(string,string,address)"));
    bytes4 private constant REVOKE = bytes4(keccak256("revoke(string,address)"));
    bytes4 private constant SET_ENDPOINTS = bytes4(keccak256("setEndpoints(uint8,string,string[])"));

    address public immutable owner;
    address public delegate;

    event DelegateChanged(address indexed delegate);

    error NotAuthorized(address caller, address required);

    constructor(address zoneOwner) {
        owner = zoneOwner;
    }

    /// @notice Zero leaves the zone without a delegate.
    function setDelegate(address next) external {
        require(msg.sender == owner, NotAuthorized(msg.sender, owner));
        delegate = next;
        emit DelegateChanged(next);
    }

    /// @notice Passes calls on to the registry. It takes the same input as the registry's function of this name.
    function multicall(bytes[] calldata calls) external {
        for (uint256 i; i < calls.length; i++) {
            bytes4 selector = bytes4(calls[i]);
            bool isDelegated = selector == ADMIT || selector == REVOKE || selector == SET_ENDPOINTS;
            require(msg.sender == owner || (msg.sender == delegate && isDelegated), NotAuthorized(msg.sender, owner));
            Address.functionCall(REGISTRY_ADDRESS, calls[i]);
        }
    }
}
