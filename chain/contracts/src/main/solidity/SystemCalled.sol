// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

/// @notice Restricts functions to system calls, which the node makes as part of a block.
abstract contract SystemCalled {
    /// @notice The sender of system calls. This address has no known private key.
    address public constant SYSTEM = 0xffffFFFfFFffffffffffffffFfFFFfffFFFfFFfE;

    /// @notice Only the node may do this.
    error OnlySystem(address caller);

    modifier onlySystem() {
        if (msg.sender != SYSTEM) revert OnlySystem(msg.sender);
        _;
    }
}
