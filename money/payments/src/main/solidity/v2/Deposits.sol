// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IERC3009} from "@openzeppelin/contracts/interfaces/draft-IERC3009.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {Nonces} from "@openzeppelin/contracts/utils/Nonces.sol";
import {ECDSA} from "@openzeppelin/contracts/utils/cryptography/ECDSA.sol";
import {EIP712} from "@openzeppelin/contracts/utils/cryptography/EIP712.sol";
import {Account} from "./Account.sol";
import {Pots} from "./Pots.sol";

/// @notice Customers deposit, set their limit and withdraw. None of this needs the zone or its leaves.
abstract contract Deposits is Pots, EIP712, Nonces {
    /// @dev This is a signed EIP-3009 authorization. Its nonce is keccak256(this contract, zone, hourlyLimit, salt).
    struct Authorization {
        uint256 deadline;
        bytes32 salt;
        uint8 v;
        bytes32 r;
        bytes32 s;
    }

    bytes32 private constant LIMIT = keccak256("Limit(bytes32 zone,address wallet,uint64 microDollarsPerHour,uint256 nonce,uint256 deadline)");
    bytes32 private constant WITHDRAWAL = keccak256("Withdrawal(bytes32 zone,address wallet,uint64 amount,uint256 nonce,uint256 deadline)");
    bytes32 private constant AUTO_CLAIM = keccak256("AutoClaim(bytes32 zone,address wallet,uint64 amount,uint256 nonce,uint256 deadline)");

    /// @dev Ledgers count in signed 64-bit integers.
    uint64 private constant MAX_AMOUNT = uint64(type(int64).max);

    /// @dev A wallet cannot display the limit inside a deposit's signature, so that limit must let the deposit last this long.
    uint64 private constant MIN_DEPOSIT_HOURS = 24;

    /// @dev A signature is valid only for this long before its deadline, so a relay cannot choose another time.
    uint256 private constant SIGNATURE_SECONDS = 1 hours;

    mapping(bytes32 zone => mapping(address wallet => Account)) internal accounts;

    event Deposited(bytes32 indexed zone, address indexed wallet, uint64 amount);
    event LimitSet(bytes32 indexed zone, address indexed wallet, uint64 hourlyLimit);
    event WithdrawalRequested(bytes32 indexed zone, address indexed wallet, uint64 amount);
    event Withdrawn(bytes32 indexed zone, address indexed wallet, uint64 amount);
    event AutoClaimSet(bytes32 indexed zone, address indexed wallet, uint64 amount);

    error InvalidWallet(address wallet);
    error InvalidAmount(uint256 amount);
    error LimitTooHighForDeposit(uint64 hourlyLimit, uint64 highest);
    error NotTheCurrentLimit(uint64 hourlyLimit, uint64 current);
    error OutsideSignatureValidity(uint256 deadline);
    error InvalidSignature();
    error NoWithdrawalRequested();
    error RequestHasGrown(uint64 requested);
    error WithdrawalNotDue(uint256 payableAt);

    /// @notice Moves the sender's tokens to the balance of any wallet. The zone can charge nothing until that wallet sets a limit.
    function deposit(bytes32 zone, address wallet, uint64 amount) external nonReentrant receives(amount) {
        credit(zone, wallet, amount);
        SafeERC20.safeTransferFrom(token, msg.sender, address(this), amount);
    }

    /// @notice Deposits with one signature, which also fixes the zone and the limit. It sets a wallet's first limit. Afterwards it must
    /// name the current one, because only `setLimit` has a signature that a wallet can display.
    function depositWithAuthorization(bytes32 zone, address wallet, uint64 amount, uint64 hourlyLimit, Authorization calldata signed)
        external
        nonReentrant
        receives(amount)
    {
        credit(zone, wallet, amount);
        acceptLimit(zone, wallet, hourlyLimit, amount / MIN_DEPOSIT_HOURS);
        receiveFrom(wallet, amount, keccak256(abi.encode(address(this), zone, hourlyLimit, signed.salt)), signed);
    }

    /// @param signature is ignored if the wallet is the sender
    function setLimit(bytes32 zone, address wallet, uint64 hourlyLimit, uint256 deadline, bytes calldata signature) external {
        authorize(LIMIT, zone, wallet, hourlyLimit, deadline, signature); // guard: limit
        changeLimit(zone, wallet, hourlyLimit);
    }

    /// @notice Replaces the wallet's open request. An amount of zero cancels it, and one above the balance requests the whole balance.
    /// @param signature is ignored if the wallet is the sender
    function requestWithdrawal(bytes32 zone, address wallet, uint64 amount, uint256 deadline, bytes calldata signature) external {
        authorize(WITHDRAWAL, zone, wallet, amount, deadline, signature); // guard: withdrawal
        emit WithdrawalRequested(zone, wallet, accounts[zone][wallet].request(amount));
    }

    /// @notice Pays the open request to the wallet after the notice period. Anyone may pay the gas.
    function withdraw(bytes32 zone, address wallet) external nonReentrant {
        uint256 payableAt = accounts[zone][wallet].payableAt;
        require(block.timestamp >= payableAt, WithdrawalNotDue(payableAt)); // guard: customer
        payRequest(zone, wallet);
    }

    /// @notice Lets the settler pay the open request without waiting.
    /// @param total is the most that the wallet's lifetime withdrawals may reach, because it can make another request just before this call
    function release(bytes32 zone, address wallet, uint64 total) external nonReentrant {
        settledPot(zone);
        Account storage account = accounts[zone][wallet];
        require(account.withdrawn + account.requested <= total, RequestHasGrown(account.requested)); // guard: customer
        payRequest(zone, wallet);
    }

    /// @notice Asks the zone to claim for the wallet whenever this amount is due. Zero turns that off.
    /// @param signature is ignored if the wallet is the sender
    function setAutoClaim(bytes32 zone, address wallet, uint64 amount, uint256 deadline, bytes calldata signature) external {
        authorize(AUTO_CLAIM, zone, wallet, amount, deadline, signature);
        require(amount <= MAX_AMOUNT, InvalidAmount(amount));
        accounts[zone][wallet].autoClaim = amount;
        emit AutoClaimSet(zone, wallet, amount);
    }

    /// @notice A bridge's minter calls this before it deposits.
    function accepts(bytes32 zone, uint64 amount) public view returns (bool) {
        Pot storage pot = pots[zone];
        return pot.owner != address(0) && amount > 0 && amount <= MAX_AMOUNT - pot.deposited;
    }

    /// @notice The zone can charge the wallet this much now.
    function allowanceOf(bytes32 zone, address wallet) external view returns (uint64) {
        return accounts[zone][wallet].currentAllowance();
    }

    function accountOf(bytes32 zone, address wallet) external view returns (Account memory) {
        return accounts[zone][wallet];
    }

    function requireWallet(address wallet) internal view {
        require(wallet != address(0) && wallet != address(this), InvalidWallet(wallet));
    }

    function credit(bytes32 zone, address wallet, uint64 amount) private {
        Pot storage pot = existingPot(zone);
        requireWallet(wallet);
        require(accepts(zone, amount), InvalidAmount(amount));
        pot.deposited += amount;
        accounts[zone][wallet].credit(amount);
        emit Deposited(zone, wallet, amount);
    }

    function payRequest(bytes32 zone, address wallet) private {
        uint64 amount = accounts[zone][wallet].withdraw();
        require(amount > 0, NoWithdrawalRequested());
        pots[zone].withdrawn += amount;
        emit Withdrawn(zone, wallet, amount);
        SafeERC20.safeTransfer(token, wallet, amount);
    }

    function acceptLimit(bytes32 zone, address wallet, uint64 hourlyLimit, uint64 highest) private {
        Account storage account = accounts[zone][wallet];
        if (account.hasSetLimit) {
            require(hourlyLimit == account.hourlyLimit, NotTheCurrentLimit(hourlyLimit, account.hourlyLimit)); // guard: console
        } else {
            require(hourlyLimit <= highest, LimitTooHighForDeposit(hourlyLimit, highest)); // guard: console
            changeLimit(zone, wallet, hourlyLimit);
        }
    }

    function changeLimit(bytes32 zone, address wallet, uint64 hourlyLimit) private {
        require(hourlyLimit <= MAX_AMOUNT, InvalidAmount(hourlyLimit));
        accounts[zone][wallet].setLimit(hourlyLimit);
        emit LimitSet(zone, wallet, hourlyLimit);
    }

    function receiveFrom(address wallet, uint64 amount, bytes32 nonce, Authorization calldata signed) private {
        IERC3009(address(token)).receiveWithAuthorization(
            wallet, address(this), amount, signed.deadline - SIGNATURE_SECONDS, signed.deadline, nonce, signed.v, signed.r, signed.s
        );
    }

    /// @dev The wallet's own call uses a nonce too. That voids a signature with the same nonce that a relay has withheld.
    function authorize(bytes32 typeHash, bytes32 zone, address wallet, uint64 amount, uint256 deadline, bytes calldata signature) private {
        existingPot(zone);
        uint256 nonce = _useNonce(wallet);
        if (msg.sender == wallet) return;
        require(block.timestamp <= deadline && deadline <= block.timestamp + SIGNATURE_SECONDS, OutsideSignatureValidity(deadline)); // guard: relay
        bytes32 digest = _hashTypedDataV4(keccak256(abi.encode(typeHash, zone, wallet, amount, nonce, deadline)));
        require(ECDSA.recoverCalldata(digest, signature) == wallet, InvalidSignature());
    }
}
