// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IERC20Metadata} from "@openzeppelin/contracts/token/ERC20/extensions/IERC20Metadata.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {Multicall} from "@openzeppelin/contracts/utils/Multicall.sol";
import {EIP712} from "@openzeppelin/contracts/utils/cryptography/EIP712.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Account} from "./Account.sol";
import {Deposits} from "./Deposits.sol";
import {Pots} from "./Pots.sol";
import {Roots} from "./Roots.sol";

/// @notice This contract holds prepaid balances in one stablecoin for any number of zones. It has no administrator and cannot be upgraded.
/// Charges move money from a balance into the pot's pool, within the wallet's own limit. Earnings and refunds come only from that pool.
contract PaymentsV2 is Deposits, Roots, Multicall {
    struct Charge {
        address wallet;
        uint64 total;
    }

    struct Leaf {
        address wallet;
        uint64 total;
        bytes32[] proof;
    }

    /// @notice A zone that has posted nothing for this long releases what its last final root holds back. An arbiter must decide sooner.
    uint256 public constant RELEASE_SECONDS = 2 days;

    /// @notice After this long, the Held leaves of earlier roots pay too, because the zone may have vanished with its last leaves.
    uint256 public constant ABANDON_SECONDS = 7 days;

    event Charged(bytes32 indexed zone, address indexed wallet, uint64 amount);
    event Refunded(bytes32 indexed zone, address indexed wallet, uint64 amount);
    event Claimed(bytes32 indexed zone, address indexed wallet, uint64 amount);

    error NotSixDecimals();
    error NothingDue();
    error PoolEmpty();
    error StillHeld(uint256 until);

    constructor(IERC20Metadata token_) Pots(token_) EIP712("StateMesh Payments V2", "1") {
        require(token_.decimals() == 6, NotSixDecimals());
    }

    /// @notice Raises each wallet's lifetime charges towards a total, as far as its allowance permits. Repeating a call takes no more
    /// than that total. It needs no root, so a customer cannot escape a charge by disputing one.
    function charge(bytes32 zone, Charge[] calldata charges) external nonReentrant {
        Pot storage pot = settledPot(zone);
        for (uint256 i = 0; i < charges.length; i++) {
            uint64 amount = accounts[zone][charges[i].wallet].charge(charges[i].total);
            pot.pool += amount;
            pot.collected += amount;
            if (amount > 0) emit Charged(zone, charges[i].wallet, amount);
        }
    }

    /// @notice Returns Refunded leaves from the pool to the wallets' balances. Anyone may pay the gas.
    function refund(bytes32 zone, Leaf[] calldata leaves) external nonReentrant {
        Pot storage pot = pots[zone];
        for (uint256 i = 0; i < leaves.length; i++) {
            Leaf calldata leaf = leaves[i];
            finalRootOf(zone, leaf.wallet, Kind.Refunded, leaf.total, leaf.proof);
            uint64 amount = accounts[zone][leaf.wallet].refund(leaf.total, pot.pool);
            pot.pool -= amount; // guard: solvency
            pot.collected -= amount;
            if (amount > 0) emit Refunded(zone, leaf.wallet, amount);
        }
    }

    /// @notice Pays an Earned leaf of any final root to its wallet, less earlier claims. Anyone may pay the gas.
    function claim(bytes32 zone, address wallet, uint64 total, bytes32[] calldata proof) external nonReentrant {
        finalRootOf(zone, wallet, Kind.Earned, total, proof);
        pay(zone, wallet, total);
    }

    /// @notice Pays a Held leaf of a zone that has stopped settling, so that what it held back does not stay in the pool.
    function claimHeld(bytes32 zone, address wallet, uint64 total, bytes32[] calldata proof) external nonReentrant {
        bytes32 root = finalRootOf(zone, wallet, Kind.Held, total, proof);
        uint256 until = lastPostedAt(zone) + (root == lastFinal(zone) ? RELEASE_SECONDS : ABANDON_SECONDS);
        require(block.timestamp >= until, StillHeld(until)); // guard: operator
        pay(zone, wallet, total);
    }

    /// @dev If the pool is too small, the rest stays claimable.
    function pay(bytes32 zone, address wallet, uint64 total) private {
        Pot storage pot = pots[zone];
        Account storage account = accounts[zone][wallet];
        requireWallet(wallet);
        require(total > account.claimed, NothingDue());
        require(pot.pool > 0, PoolEmpty());
        uint64 amount = uint64(Math.min(total - account.claimed, pot.pool));
        account.claimed += amount; // guard: operator
        pot.pool -= amount; // guard: solvency
        emit Claimed(zone, wallet, amount);
        SafeERC20.safeTransfer(token, wallet, amount);
    }
}
