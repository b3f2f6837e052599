// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Test} from "@test/Test.sol";
import {Committee} from "../../main/solidity/Committee.sol";
import {Gateway} from "../../main/solidity/Gateway.sol";
import {Vault} from "../../main/solidity/Vault.sol";
import {QuirkyToken} from "./QuirkyToken.sol";

/// @notice A vault for a token with 18 decimals. The test is its guardian, and the first six of eight keys are its attesters.
abstract contract Fixture is Test {
    string internal constant ARTIFACTS = "src/main/resources/net/statemesh/bridge/route/";
    uint256 internal constant HOME = 7;
    address internal constant USER = address(0xa1);
    /// @dev Sets of keys are bit masks.
    uint256 internal constant QUORUM = 0x0f;

    uint256[] internal keys;
    QuirkyToken internal token;
    Vault internal vault;

    function setUp() public virtual {
        for (uint256 key = 1; key <= 8; key++) {
            keys.push(key);
            for (uint256 i = key - 1; i > 0 && vm.addr(keys[i - 1]) > vm.addr(key); i--) {
                keys[i] = keys[i - 1];
                keys[i - 1] = key;
            }
        }
        token = new QuirkyToken(18, address(this));
        vault = newVault(policy(0, 6, 4), address(token));
        token.approve(address(vault), type(uint256).max);
    }

    /// @dev The script `mutate` sets MUTANT to a build without one guard.
    function newVault(Committee.Policy memory rules, address asset) public returns (Vault) {
        return Vault(deploy(vm.envOr("MUTANT", string.concat(ARTIFACTS, "Vault.json")), abi.encode(this, HOME, rules, asset)));
    }

    function policy(uint256 first, uint256 count, uint8 threshold) internal view returns (Committee.Policy memory rules) {
        rules = Committee.Policy(new address[](count), new bytes32[](count), threshold, new address[](1), Committee.Limits(2, 500, 1000, 1 days, 1000, 1500));
        rules.guardians[0] = address(this);
        for (uint256 i = 0; i < count; i++) {
            rules.attesters[i] = vm.addr(keys[first + i]);
            rules.operators[i] = bytes32(i);
        }
    }

    function sign(Gateway target, bytes32 structHash, uint256 signers) internal view returns (bytes memory all) {
        bytes32 digest = typed("StateMesh Bridge", address(target), structHash);
        for (uint256 i = 0; i < keys.length; i++) {
            if ((signers >> i) & 1 == 0) continue;
            (uint8 v, bytes32 r, bytes32 s) = vm.sign(keys[i], digest);
            all = abi.encodePacked(all, r, s, v);
        }
    }

    function message(uint256 chain, address source, Gateway.Transfer memory transfer) internal pure returns (bytes32) {
        bytes32 typeHash = keccak256("Transfer(uint256 sourceChain,address source,uint64 id,address recipient,uint64 amount,bytes32 zone)");
        return keccak256(abi.encode(typeHash, chain, source, transfer));
    }
}
