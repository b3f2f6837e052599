// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

/// @notice Makes forge check a test's invariants after random calls of its own function `act`.
abstract contract Invariants {
    struct Selectors {
        address target;
        bytes4[] selectors;
    }

    function act(uint256 seed) external virtual;

    function targetContracts() external view returns (address[] memory list) {
        list = new address[](1);
        list[0] = address(this);
    }

    function targetSelectors() external view returns (Selectors[] memory list) {
        list = new Selectors[](1);
        list[0] = Selectors(address(this), new bytes4[](1));
        list[0].selectors[0] = this.act.selector;
    }

    /// @dev A contract may refuse the call, but its arithmetic must not fail.
    function attempt(address target, bytes memory input) internal returns (bool succeeded) {
        bytes memory output;
        (succeeded, output) = target.call(input);
        require(bytes4(output) != bytes4(keccak256("Panic(uint256)")), "arithmetic failed");
    }
}
