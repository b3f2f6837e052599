// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";
import {BitMaps} from "@openzeppelin/contracts/utils/structs/BitMaps.sol";
import {Committee} from "./Committee.sol";

/// @notice One end of a bridge. It numbers outgoing transfers, and pays each incoming one once. Messages carry amounts, never calls.
abstract contract Gateway is Committee, ReentrancyGuardTransient {
    using BitMaps for BitMaps.BitMap;

    struct Transfer {
        uint64 id;
        address recipient;
        uint64 amount;
        bytes32 zone;
    }

    struct Status {
        address remote;
        bool paused;
        bool backed;
        uint8 threshold;
        uint64 sentCount;
        uint96 sent;
        uint96 received;
        uint256 hourlyLeft;
        uint256 dailyLeft;
        bytes32 policyHash;
    }

    bytes32 private constant TRANSFER = keccak256("Transfer(uint256 sourceChain,address source,uint64 id,address recipient,uint64 amount,bytes32 zone)");

    address private immutable installer;
    uint256 public immutable remoteChain;
    address public remote;
    uint64 public connectedBlock;
    uint64 public sentCount;
    uint96 public sent;
    uint96 public received;
    BitMaps.BitMap private completed;
    /// @dev The key is the whole message, so that a forged one cannot start the delay of a genuine one.
    mapping(bytes32 message => uint256 time) private delays;
    mapping(uint64 id => bytes32 hash) private outgoing;

    event Sent(uint64 indexed id, address indexed sender, address recipient, uint64 amount, bytes32 zone);
    event Delayed(uint64 indexed id, address recipient, uint64 amount, bytes32 zone, uint256 readyAt);
    event Completed(uint64 indexed id, address recipient, uint64 amount, bytes32 zone);

    error CannotConnect();
    error NotConnected();
    error WrongChain(uint256 required);
    error InvalidRecipient(address recipient);
    error AmountOutOfRange(uint64 minimum, uint64 maximum);
    error AlreadyCompleted(uint64 id);
    error StillDelayed(uint256 readyAt);
    error MoreThanLocked();

    constructor(address installer_, uint256 remoteChain_, Policy memory policy) Committee(policy) {
        require(remoteChain_ != block.chainid, CannotConnect());
        installer = installer_;
        remoteChain = remoteChain_;
    }

    /// @notice Names the other end. This is the installer's only power, and it works once.
    function connect(address remote_) external {
        require(msg.sender == installer && remote == address(0), CannotConnect());
        remote = remote_;
        connectedBlock = uint64(block.number);
    }

    /// @notice Anyone may relay. A large transfer takes two calls, both signed by current attesters, so a rotation cancels a forgery.
    function complete(Transfer calldata transfer, bytes calldata signatures) external nonReentrant whenNotPaused {
        require(!completed.get(transfer.id), AlreadyCompleted(transfer.id));
        require(transfer.amount <= limits.perTransfer, AmountOutOfRange(limits.minimum, limits.perTransfer));
        bytes32 message = hashOf(transfer);
        verify(message, signatures);
        if (transfer.amount > limits.large) {
            if (delays[message] == 0) {
                delays[message] = block.timestamp + limits.delaySeconds;
                emit Delayed(transfer.id, transfer.recipient, transfer.amount, transfer.zone, delays[message]);
                return;
            }
            require(block.timestamp >= delays[message], StillDelayed(delays[message]));
        }
        consumeCaps(transfer.amount);
        completed.set(transfer.id);
        received += transfer.amount;
        emit Completed(transfer.id, transfer.recipient, transfer.amount, transfer.zone);
        pay(transfer);
    }

    /// @return zero unless the transfer's delay has started
    function readyAt(Transfer calldata transfer) external view returns (uint256) {
        return delays[hashOf(transfer)];
    }

    /// @notice Whether this end has sent exactly this transfer. Watchers check each payment of the other end with it.
    function hasSent(Transfer calldata transfer) external view returns (bool) {
        return outgoing[transfer.id] == keccak256(abi.encode(transfer));
    }

    /// @notice The lowest incoming ID from the given one on that has not been paid.
    function nextIncomplete(uint64 id) external view returns (uint64) {
        while (completed.get(id)) {
            id = completed._data[id >> 8] == type(uint256).max ? (id | 0xff) + 1 : id + 1;
        }
        return id;
    }

    function status() external view returns (Status memory) {
        (uint256 hourlyLeft, uint256 dailyLeft) = capsLeft();
        return Status(remote, paused(), isBacked(), threshold, sentCount, sent, received, hourlyLeft, dailyLeft, policyHash);
    }

    function send(uint256 targetChain, address sender, address recipient, uint64 amount, bytes32 zone) internal whenNotPaused {
        require(remote != address(0), NotConnected());
        require(targetChain == remoteChain, WrongChain(remoteChain));
        require(recipient != address(0) && recipient != remote && recipient != address(this), InvalidRecipient(recipient));
        require(amount >= limits.minimum && amount <= limits.perTransfer, AmountOutOfRange(limits.minimum, limits.perTransfer));
        sent += amount;
        outgoing[sentCount] = keccak256(abi.encode(sentCount, recipient, amount, zone));
        emit Sent(sentCount++, sender, recipient, amount, zone);
    }

    function hashOf(Transfer calldata transfer) private view returns (bytes32) {
        require(remote != address(0), NotConnected());
        return keccak256(abi.encode(TRANSFER, remoteChain, remote, transfer));
    }

    function pay(Transfer calldata transfer) internal virtual;

    /// @dev Whether the token's own numbers agree with the totals of this contract.
    function isBacked() internal view virtual returns (bool);
}
