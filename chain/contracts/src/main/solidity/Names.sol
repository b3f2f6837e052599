// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

/// @notice Checks text that users register, because it is shown in the terminals of other users.
library Names {
    uint256 internal constant MAX_ZONE_LETTERS = 63;
    uint256 internal constant MAX_NODE_LETTERS = 253;
    uint256 private constant MAX_ENDPOINT_LETTERS = 255;

    /// @notice A name has 1 to `most` of a-z, 0-9, - and the dot.
    error BadName(string name, uint256 most);
    /// @notice An endpoint has 1 to `most` printable ASCII characters, and no space.
    error BadEndpoint(string endpoint, uint256 most);

    function check(string memory name, uint256 most) internal pure {
        bytes memory letters = bytes(name);
        if (letters.length == 0 || letters.length > most) revert BadName(name, most);
        for (uint256 i; i < letters.length; i++) {
            bytes1 c = letters[i];
            if (!(c >= "a" && c <= "z" || c >= "0" && c <= "9" || c == "-" || c == ".")) revert BadName(name, most);
        }
    }

    function checkEndpoint(string memory endpoint) internal pure {
        bytes memory letters = bytes(endpoint);
        if (letters.length == 0 || letters.length > MAX_ENDPOINT_LETTERS) revert BadEndpoint(endpoint, MAX_ENDPOINT_LETTERS);
        for (uint256 i; i < letters.length; i++) {
            if (letters[i] <= " " || letters[i] > "~") revert BadEndpoint(endpoint, MAX_ENDPOINT_LETTERS);
        }
    }
}
