// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IERC3009} from "@openzeppelin/contracts/interfaces/draft-IERC3009.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";

/// @notice Each zone's escrow, and deposits into it. Amounts are micro-dollars, and totals cover the pot's whole life.
abstract contract Pots is ReentrancyGuardTransient {
    /// @notice What customers rely on when they deposit. Nobody can change it.
    struct Terms {
        address arbiter;
        uint32 disputeSeconds;
        uint32 exitSeconds;
        uint64 bond;
    }

    struct Pot {
        address owner;
        address settler;
        uint64 hourlyCap;
        uint64 nextCap;
        uint64 nextCapAt;
        Terms terms;
        uint64 fundedAt;
        uint64 closedAt;
        uint64 openedBlock;
        uint64 provenSpent;
        uint64 deposited;
        uint64 claimed;
        uint64 withdrawn;
    }

    struct Account {
        uint64 deposited;
        uint64 claimed;
        uint64 withdrawn;
        uint64 provenSpent;
        uint64 autoClaim;
        bool exited;
    }

    /// @dev Ledgers count in signed 64-bit integers.
    uint64 internal constant MAX_AMOUNT = uint64(type(int64).max);

    IERC20 public immutable token;
    mapping(bytes32 zone => Pot) internal pots;
    mapping(bytes32 zone => mapping(address wallet => Account)) internal accounts;

    event Opened(bytes32 indexed zone, address indexed owner, string name);
    event SettlerSet(bytes32 indexed zone, address settler, uint64 hourlyCap);
    event Deposited(bytes32 indexed zone, address indexed wallet, uint64 amount);

    error PotExists(bytes32 zone);
    error UnknownPot(bytes32 zone);
    error PotClosed(bytes32 zone);
    error InvalidTerms();
    error WrongSender(address required);
    error InvalidWallet(address wallet);
    error InvalidAmount(uint256 amount);
    error TransferShort(uint256 sent, uint256 received);

    modifier receives(uint256 amount) {
        uint256 before = token.balanceOf(address(this));
        _;
        checkReceived(amount, before);
    }

    constructor(IERC20 token_) {
        token = token_;
    }

    /// @notice The ID includes the owner, so nobody can take another administrator's zone name.
    function open(string calldata name, address settler, uint64 hourlyCap, Terms calldata terms) external returns (bytes32 zone) {
        zone = keccak256(abi.encode(msg.sender, name));
        Pot storage pot = pots[zone];
        require(pot.owner == address(0), PotExists(zone));
        require(terms.arbiter != address(0) && terms.bond > 0 && terms.disputeSeconds > 0, InvalidTerms());
        require(terms.exitSeconds / 4 >= terms.disputeSeconds && terms.exitSeconds <= 90 days, InvalidTerms());
        pot.owner = msg.sender;
        pot.terms = terms;
        pot.openedBlock = uint64(block.number);
        emit Opened(zone, msg.sender, name);
        setSettler(zone, settler, hourlyCap);
    }

    /// @param hourlyCap limits the growth of earnings, and so what a dishonest zone can take. An increase waits for the exit
    /// delay, so that customers can leave first.
    function setSettler(bytes32 zone, address settler, uint64 hourlyCap) public {
        Pot storage pot = openPot(zone);
        require(msg.sender == pot.owner, WrongSender(pot.owner));
        require(settler != address(0) && hourlyCap > 0, InvalidTerms());
        pot.settler = settler;
        uint64 current = capOf(zone);
        pot.hourlyCap = pot.deposited == 0 || hourlyCap < current ? hourlyCap : current;
        if (hourlyCap != pot.nextCap) {
            pot.nextCap = hourlyCap;
            pot.nextCapAt = uint64(block.timestamp) + pot.terms.exitSeconds;
        }
        emit SettlerSet(zone, settler, hourlyCap);
    }

    /// @notice Moves the sender's tokens to the balance of any wallet.
    function deposit(bytes32 zone, address wallet, uint64 amount) external nonReentrant receives(amount) {
        credit(zone, wallet, amount);
        SafeERC20.safeTransferFrom(token, msg.sender, address(this), amount);
    }

    /// @notice Deposits with an EIP-3009 signature. Its nonce is keccak256(zone, salt), so a relay cannot choose another zone.
    function depositWithAuthorization(bytes32 zone, address wallet, uint64 amount, uint256 deadline, bytes32 salt, uint8 v, bytes32 r, bytes32 s)
        external
        nonReentrant
        receives(amount)
    {
        credit(zone, wallet, amount);
        salt = keccak256(abi.encode(zone, salt));
        IERC3009(address(token)).receiveWithAuthorization(wallet, address(this), amount, 0, deadline, salt, v, r, s);
    }

    function accepts(bytes32 zone, uint64 amount) external view returns (bool) {
        Pot storage pot = pots[zone];
        return pot.owner != address(0) && pot.closedAt == 0 && amount <= MAX_AMOUNT - pot.deposited;
    }

    /// @notice The hourly cap that applies now.
    function capOf(bytes32 zone) public view returns (uint64) {
        Pot storage pot = pots[zone];
        return block.timestamp >= pot.nextCapAt ? pot.nextCap : pot.hourlyCap;
    }

    function potOf(bytes32 zone) external view returns (Pot memory) {
        return pots[zone];
    }

    function accountOf(bytes32 zone, address wallet) external view returns (Account memory) {
        return accounts[zone][wallet];
    }

    function openPot(bytes32 zone) internal view returns (Pot storage pot) {
        pot = pots[zone];
        require(pot.owner != address(0), UnknownPot(zone));
        require(pot.closedAt == 0, PotClosed(zone));
    }

    function credit(bytes32 zone, address wallet, uint64 amount) private {
        Pot storage pot = openPot(zone);
        require(wallet != address(0) && wallet != address(this), InvalidWallet(wallet));
        require(amount > 0 && amount <= MAX_AMOUNT - pot.deposited, InvalidAmount(amount));
        if (pot.deposited == 0) pot.fundedAt = uint64(block.timestamp);
        pot.deposited += amount;
        accounts[zone][wallet].deposited += amount;
        emit Deposited(zone, wallet, amount);
    }

    function checkReceived(uint256 amount, uint256 before) private view {
        uint256 received = token.balanceOf(address(this)) - before;
        require(received == amount, TransferShort(amount, received));
    }
}
