// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

/// @notice Verifies VDF proofs (docs/internals/vdf.md) whose key is the sender's address and whose input is hashed from a tower's tip.
library TowerProofs {
    address private constant PRECOMPILE = address(0x564446);
    uint8 private constant KEY_BYTES = 20;
    uint256 private constant OUTPUT_OFFSET = 14 + KEY_BYTES;

    /// @notice Returns the form's a, or zero if the candidate is composite, because powers of small factors could be precomputed.
    /// @dev Fermat's test suffices for a number derived from a hash.
    function prime(bytes32 tip, uint16 candidate) internal view returns (uint256 a) {
        a = uint256(sha256(abi.encodePacked(tip, candidate))) >> 2 | 1 << 253 | 3;
        return Math.modExp(2, a - 1, a) == 1 ? a : 0;
    }

    /// @dev The precompile checks that (a, b) is a reduced form.
    function verify(bytes memory discriminant, uint64 squarings, uint256 a, uint256 b, bytes calldata proof) internal view returns (bool) {
        if (a == 0 || b & 1 == 0) return false;
        bytes memory zeros = new bytes(discriminant.length / 2 - 32);
        bytes memory input = abi.encodePacked(uint16(discriminant.length * 8), discriminant, zeros, a, zeros, b >> 1);
        (bool ran, bytes memory answer) = PRECOMPILE.staticcall(abi.encodePacked(input, squarings, KEY_BYTES, msg.sender, proof));
        return ran && answer.length == 32 && uint256(bytes32(answer)) == 1;
    }

    /// @notice Returns y, the only part of a verified proof that the prover cannot vary.
    function output(bytes calldata proof, uint256 discriminantBytes) internal pure returns (bytes calldata) {
        return proof[OUTPUT_OFFSET:OUTPUT_OFFSET + discriminantBytes];
    }
}
