// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IERC20Metadata} from "@openzeppelin/contracts/token/ERC20/extensions/IERC20Metadata.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {Nonces} from "@openzeppelin/contracts/utils/Nonces.sol";
import {ECDSA} from "@openzeppelin/contracts/utils/cryptography/ECDSA.sol";
import {EIP712} from "@openzeppelin/contracts/utils/cryptography/EIP712.sol";
import {Exits} from "./Exits.sol";
import {Pots} from "./Pots.sol";

/// @notice Prepaid escrow in one stablecoin for any number of zones. It has no administrator and cannot be upgraded.
contract Payments is Exits, EIP712, Nonces {
    bytes32 private constant WITHDRAWAL = keccak256("Withdrawal(bytes32 zone,address wallet,uint64 amount,uint256 nonce,uint256 deadline)");
    bytes32 private constant AUTO_CLAIM = keccak256("AutoClaim(bytes32 zone,address wallet,uint64 amount,uint256 nonce,uint256 deadline)");

    event WithdrawalRequested(bytes32 indexed zone, address indexed wallet, uint64 amount);
    event AutoClaimSet(bytes32 indexed zone, address indexed wallet, uint64 amount);
    event Claimed(bytes32 indexed zone, address indexed wallet, uint64 amount);
    event Withdrawn(bytes32 indexed zone, address indexed wallet, uint64 amount);

    error NotSixDecimals();
    error SignatureExpired(uint256 deadline);
    error InvalidSignature();
    error MoreThanSettled();

    constructor(IERC20Metadata token_) Pots(token_) EIP712("StateMesh Payments", "1") {
        require(token_.decimals() == 6, NotSixDecimals());
    }

    /// @notice Pays an Earned leaf of any final root, less earlier claims. Anyone may pay the gas.
    function claim(bytes32 zone, address wallet, uint64 total, bytes32[] calldata proof) external nonReentrant {
        require(isFinal(zone, rootOf(zone, wallet, Kind.Earned, total, proof)), InvalidProof());
        Account storage account = accounts[zone][wallet];
        require(total > account.claimed, NothingDue());
        uint64 amount = total - account.claimed;
        account.claimed = total;
        pots[zone].claimed += amount;
        require(pots[zone].claimed <= lastFinal(zone).earned, MoreThanSettled());
        emit Claimed(zone, wallet, amount);
        SafeERC20.safeTransfer(token, wallet, amount);
    }

    /// @notice Pays a Withdrawn leaf in the same way. In a closed pot, the exit includes this amount instead.
    function withdraw(bytes32 zone, address wallet, uint64 total, bytes32[] calldata proof) external nonReentrant {
        Pot storage pot = openPot(zone);
        require(isFinal(zone, rootOf(zone, wallet, Kind.Withdrawn, total, proof)), InvalidProof());
        Account storage account = accounts[zone][wallet];
        require(total > account.withdrawn, NothingDue());
        require(total <= account.deposited, MoreThanDeposited(total, account.deposited));
        uint64 amount = total - account.withdrawn;
        account.withdrawn = total;
        pot.withdrawn += amount;
        require(pot.withdrawn <= lastFinal(zone).withdrawn, MoreThanSettled());
        emit Withdrawn(zone, wallet, amount);
        SafeERC20.safeTransfer(token, wallet, amount);
    }

    /// @notice Asks the zone to add up to this amount to the wallet's Withdrawn leaf.
    /// @param signature ignored if the wallet is the sender
    function requestWithdrawal(bytes32 zone, address wallet, uint64 amount, uint256 deadline, bytes calldata signature) external {
        authorize(WITHDRAWAL, zone, wallet, amount, deadline, signature);
        Account storage account = accounts[zone][wallet];
        require(amount > 0 && amount <= account.deposited - account.withdrawn, InvalidAmount(amount));
        emit WithdrawalRequested(zone, wallet, amount);
    }

    /// @notice Asks the zone to claim for the wallet whenever this amount is due. Zero turns that off.
    function setAutoClaim(bytes32 zone, address wallet, uint64 amount, uint256 deadline, bytes calldata signature) external {
        authorize(AUTO_CLAIM, zone, wallet, amount, deadline, signature);
        require(amount <= MAX_AMOUNT, InvalidAmount(amount));
        accounts[zone][wallet].autoClaim = amount;
        emit AutoClaimSet(zone, wallet, amount);
    }

    function authorize(bytes32 typeHash, bytes32 zone, address wallet, uint64 amount, uint256 deadline, bytes calldata signature) private {
        openPot(zone);
        if (msg.sender == wallet) return;
        require(block.timestamp <= deadline, SignatureExpired(deadline));
        bytes32 digest = _hashTypedDataV4(keccak256(abi.encode(typeHash, zone, wallet, amount, _useNonce(wallet), deadline)));
        require(ECDSA.recoverCalldata(digest, signature) == wallet, InvalidSignature());
    }
}
