// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";

/// @notice Each zone has a pot with an owner, a settler and the terms of its disputes. All amounts are micro-dollars.
abstract contract Pots is ReentrancyGuardTransient {
    struct Terms {
        address arbiter;
        uint32 disputeSeconds;
        uint64 bond;
    }

    /// @param generation counts the revocations of roots. Only the roots of the current generation are valid.
    /// @param pool what the zone has charged and has not yet paid out. Roots can divide no other money.
    /// @param deposited the sum of all deposits since the pot was opened
    /// @param nextArbiter replaces the arbiter in the terms at `nextArbiterAt`
    /// @param collected the sum of all charges less refunds. What is not in the pool has been claimed.
    /// @param withdrawn the sum of all withdrawals
    struct Pot {
        address owner;
        uint32 generation;
        uint64 pool;
        address settler;
        uint64 deposited;
        Terms terms;
        uint64 openedBlock;
        address nextArbiter;
        uint40 nextArbiterAt;
        uint64 collected;
        uint64 withdrawn;
    }

    /// @notice The dispute window delays every payment to an operator, so it is limited.
    uint32 public constant MAX_DISPUTE_SECONDS = 6 hours;

    /// @notice A new arbiter is announced this long in advance, so that customers and operators can leave first.
    uint40 public constant ARBITER_NOTICE_SECONDS = 7 days;

    IERC20 public immutable token;
    mapping(bytes32 zone => Pot) internal pots;

    event Opened(bytes32 indexed zone, address indexed owner, string name);
    event SettlerSet(bytes32 indexed zone, address settler, uint32 generation);
    event ArbiterAnnounced(bytes32 indexed zone, address arbiter, uint40 effectiveAt);

    error PotExists(bytes32 zone);
    error UnknownPot(bytes32 zone);
    error InvalidTerms();
    error WrongSender(address required);
    error TransferShort(uint256 sent, uint256 received);

    /// @dev A token that takes a fee would make the contract owe more than it holds.
    modifier receives(uint256 amount) {
        uint256 before = token.balanceOf(address(this));
        _;
        checkReceived(amount, before);
    }

    constructor(IERC20 token_) {
        token = token_;
    }

    /// @notice Opens a pot. Its ID includes the owner, so nobody can take another administrator's zone name.
    function open(string calldata name, address settler, Terms calldata terms) external returns (bytes32 zone) {
        zone = keccak256(abi.encode(msg.sender, name));
        Pot storage pot = pots[zone];
        require(pot.owner == address(0), PotExists(zone));
        require(terms.arbiter != address(0) && terms.bond > 0, InvalidTerms());
        require(terms.disputeSeconds > 0 && terms.disputeSeconds <= MAX_DISPUTE_SECONDS, InvalidTerms());
        pot.owner = msg.sender;
        pot.terms = terms;
        pot.openedBlock = uint64(block.number);
        emit Opened(zone, msg.sender, name);
        setSettler(zone, settler, false);
    }

    /// @param revokeRoots voids all earlier roots. Set it if the key was stolen, so that the thief's leaves stop paying.
    function setSettler(bytes32 zone, address settler, bool revokeRoots) public {
        Pot storage pot = ownedPot(zone);
        require(settler != address(0), InvalidTerms());
        pot.settler = settler;
        if (revokeRoots) pot.generation++; // guard: stolenSettlerKey
        emit SettlerSet(zone, settler, pot.generation);
    }

    /// @notice Replaces the arbiter after a notice period. A hostile or absent arbiter could otherwise block the pool for good.
    function announceArbiter(bytes32 zone, address arbiter) external {
        Pot storage pot = ownedPot(zone);
        require(arbiter != address(0), InvalidTerms());
        pot.terms.arbiter = arbiterOf(zone);
        pot.nextArbiter = arbiter;
        pot.nextArbiterAt = uint40(block.timestamp) + ARBITER_NOTICE_SECONDS; // guard: arbiter
        emit ArbiterAnnounced(zone, arbiter, pot.nextArbiterAt);
    }

    /// @notice This account decides a dispute that is opened now.
    function arbiterOf(bytes32 zone) public view returns (address) {
        Pot storage pot = pots[zone];
        return pot.nextArbiter != address(0) && block.timestamp >= pot.nextArbiterAt ? pot.nextArbiter : pot.terms.arbiter;
    }

    function potOf(bytes32 zone) external view returns (Pot memory) {
        return pots[zone];
    }

    function existingPot(bytes32 zone) internal view returns (Pot storage pot) {
        pot = pots[zone];
        require(pot.owner != address(0), UnknownPot(zone));
    }

    function settledPot(bytes32 zone) internal view returns (Pot storage pot) {
        pot = existingPot(zone);
        require(msg.sender == pot.settler, WrongSender(pot.settler)); // guard: stranger
    }

    function ownedPot(bytes32 zone) private view returns (Pot storage pot) {
        pot = existingPot(zone);
        require(msg.sender == pot.owner, WrongSender(pot.owner)); // guard: stranger
    }

    function checkReceived(uint256 amount, uint256 before) private view {
        uint256 received = token.balanceOf(address(this)) - before;
        require(received == amount, TransferShort(amount, received));
    }
}
