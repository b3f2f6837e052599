// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

/// @notice What forge offers to tests, as far as these need it.
interface Vm {
    function prank(address sender) external;
    function deal(address account, uint256 balance) external;
    function warp(uint256 timestamp) external;
    function etch(address target, bytes calldata code) external;
    function expectRevert(bytes calldata data) external;
    function addr(uint256 key) external pure returns (address);
    function sign(uint256 key, bytes32 digest) external pure returns (uint8 v, bytes32 r, bytes32 s);
    function readFile(string calldata path) external view returns (string memory);
    function parseJsonBytes(string calldata json, string calldata key) external pure returns (bytes memory);
    function expectEmit(address emitter) external;
    function expectPartialRevert(bytes4 selector) external;
    function chainId(uint256 id) external;
    function envOr(string calldata name, string calldata otherwise) external view returns (string memory);
}

/// @notice Checks and numbers for tests; forge's own library is not published where this build fetches from.
abstract contract Test {
    Vm internal constant vm = Vm(0x7109709ECfa91a80626fF3989D68f67F5b1DD12D);

    error NotEqual(string what, uint256 actual, uint256 expected);
    error NotAtMost(string what, uint256 actual, uint256 most);

    /// @param artifact for example "v2/Staking"
    function install(address target, string memory artifact) internal {
        vm.etch(target, vm.parseJsonBytes(vm.readFile(string.concat("src/main/resources/net/statemesh/contracts/", artifact, ".json")), ".runtime"));
    }

    /// @notice Runs the constructor of a compiled contract, and passes its error on.
    function deploy(string memory file, bytes memory arguments) internal returns (address created) {
        bytes memory code = bytes.concat(vm.parseJsonBytes(vm.readFile(file), ".creation"), arguments);
        assembly {
            created := create(0, add(code, 32), mload(code))
            if iszero(created) {
                returndatacopy(0, 0, returndatasize())
                revert(0, returndatasize())
            }
        }
    }

    /// @notice The EIP-712 digest of a struct in version 1 of a domain.
    function typed(string memory name, address verifier, bytes32 structHash) internal view returns (bytes32) {
        bytes32 domain = keccak256("EIP712Domain(string name,string version,uint256 chainId,address verifyingContract)");
        domain = keccak256(abi.encode(domain, keccak256(bytes(name)), keccak256("1"), block.chainid, verifier));
        return keccak256(abi.encodePacked(hex"1901", domain, structHash));
    }

    function equal(string memory what, uint256 actual, uint256 expected) internal pure {
        if (actual != expected) revert NotEqual(what, actual, expected);
    }

    function atMost(string memory what, uint256 actual, uint256 most) internal pure {
        if (actual > most) revert NotAtMost(what, actual, most);
    }

    /// @notice Rewards are rounded down for each account, so that a wei or two may be missing, and never too much.
    function near(string memory what, uint256 actual, uint256 expected) internal pure {
        if (actual > expected || expected - actual > 2) revert NotEqual(what, actual, expected);
    }

    /// @notice A number from least to most, made of any number.
    function between(uint256 any, uint256 least, uint256 most) internal pure returns (uint256) {
        return most < least ? least : least + any % (most - least + 1);
    }
}
