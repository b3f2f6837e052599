// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Pausable} from "@openzeppelin/contracts/utils/Pausable.sol";
import {ECDSA} from "@openzeppelin/contracts/utils/cryptography/ECDSA.sol";
import {EIP712} from "@openzeppelin/contracts/utils/cryptography/EIP712.sol";
import {Windows} from "./Windows.sol";

/// @notice The attesters, guardians and limits of one end of a bridge.
/// @dev Resuming and reconfiguring need a quorum and a guardian. Otherwise stolen attester keys could undo a pause and lift the caps.
/// A comment "guard:" names the incident test that must fail without that line.
abstract contract Committee is EIP712, Pausable {
    using Windows for Windows.Window;

    /// @notice Amounts are micro-dollars. No value means "unlimited".
    struct Limits {
        uint64 minimum;
        uint64 large;
        uint64 perTransfer;
        uint32 delaySeconds;
        uint64 hourly;
        uint64 daily;
    }

    struct Policy {
        address[] attesters;
        /// @dev For each attester, the hash of the name of the organization that holds its key.
        bytes32[] operators;
        uint8 threshold;
        address[] guardians;
        Limits limits;
    }

    uint256 private constant MAX_MEMBERS = 32;
    uint256 private constant SIGNATURE_BYTES = 65;
    bytes32 private constant RESUME = keccak256("Resume(uint256 nonce)");
    bytes32 private constant RECONFIGURE = keccak256("Reconfigure(bytes32 policyHash,uint256 nonce)");

    uint8 public threshold;
    /// @notice It rises with every pause and decision, which voids all earlier approvals.
    uint64 public nonce;
    uint64 public configuredBlock;
    bytes32 public policyHash;
    mapping(address => bool) public isAttester;
    mapping(address => bool) public isGuardian;
    address[] private members;
    Limits internal limits;
    Windows.Window private hourly;
    Windows.Window private daily;

    event Configured(Policy policy);

    error OnlyGuardian();
    error UnsafeThreshold();
    error InvalidMembers();
    error SharedOperator();
    error InvalidLimits();
    error NoQuorum(uint8 threshold);
    error NotAnAttester(address signer);
    error SignersNotAscending();

    modifier onlyGuardian() {
        require(isGuardian[msg.sender], OnlyGuardian());
        _;
    }

    constructor(Policy memory policy) EIP712("StateMesh Bridge", "1") {
        configure(policy);
        consumeCaps(0); // The installer pays for the new storage, instead of the first transfer.
    }

    function pause() external onlyGuardian {
        nonce++;
        _pause();
    }

    function resume(bytes calldata signatures) external onlyGuardian {
        verify(keccak256(abi.encode(RESUME, nonce++)), signatures);
        _unpause();
    }

    function reconfigure(Policy memory policy, bytes calldata signatures) external onlyGuardian {
        verify(keccak256(abi.encode(RECONFIGURE, keccak256(abi.encode(policy)), nonce++)), signatures); // guard: Poly
        configure(policy);
    }

    /// @param signatures concatenated in ascending order of their signers, so that none counts twice
    function verify(bytes32 structHash, bytes calldata signatures) internal view {
        require(signatures.length == threshold * SIGNATURE_BYTES, NoQuorum(threshold)); // guard: Nomad
        bytes32 digest = _hashTypedDataV4(structHash);
        address previous;
        for (uint256 i = 0; i < signatures.length; i += SIGNATURE_BYTES) {
            address signer = ECDSA.recoverCalldata(digest, signatures[i:i + SIGNATURE_BYTES]);
            require(isAttester[signer], NotAnAttester(signer)); // guard: Wormhole
            require(signer > previous, SignersNotAscending());
            previous = signer;
        }
    }

    function consumeCaps(uint64 amount) internal {
        hourly.consume(1 hours, limits.hourly, amount);
        daily.consume(1 days, limits.daily, amount);
    }

    function capsLeft() internal view returns (uint256 hourlyLeft, uint256 dailyLeft) {
        return (hourly.available(1 hours, limits.hourly), daily.available(1 days, limits.daily));
    }

    function configure(Policy memory policy) private {
        uint256 count = policy.attesters.length;
        require(3 * uint256(policy.threshold) >= 2 * count, UnsafeThreshold()); // guard: Harmony
        require(policy.threshold < count, UnsafeThreshold()); // guard: Multichain
        require(count <= MAX_MEMBERS && count == policy.operators.length, InvalidMembers());
        require(policy.guardians.length > 0 && policy.guardians.length <= MAX_MEMBERS, InvalidMembers());
        for (uint256 i = 0; i < members.length; i++) {
            delete isAttester[members[i]]; // guard: Ronin2022
            delete isGuardian[members[i]];
        }
        delete members;
        for (uint256 i = 0; i < count; i++) {
            for (uint256 j = 0; j < i; j++) {
                require(policy.operators[i] != policy.operators[j], SharedOperator());
            }
            enroll(isAttester, policy.attesters[i]);
        }
        for (uint256 i = 0; i < policy.guardians.length; i++) {
            enroll(isGuardian, policy.guardians[i]);
        }
        threshold = policy.threshold; // guard: Ronin2024
        policyHash = keccak256(abi.encode(policy));
        configuredBlock = uint64(block.number);
        setLimits(policy.limits);
        emit Configured(policy);
    }

    function enroll(mapping(address => bool) storage role, address member) private {
        require(member != address(0) && !isAttester[member] && !isGuardian[member], InvalidMembers());
        role[member] = true;
        members.push(member);
    }

    function setLimits(Limits memory next) private {
        require(0 < next.minimum && next.minimum <= next.large && next.large <= next.perTransfer && next.delaySeconds > 0, InvalidLimits());
        require(next.perTransfer <= next.hourly && next.hourly <= next.daily && next.daily <= Windows.MAX_CAP, InvalidLimits());
        limits = next;
    }
}
