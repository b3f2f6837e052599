// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {MerkleProof} from "@openzeppelin/contracts/utils/cryptography/MerkleProof.sol";
import {Pots} from "./Pots.sol";

/// @notice The settler divides the pool with Merkle roots over lifetime totals. A root becomes final unless somebody disputes it in time.
/// @dev The contract keeps no total that a root declares, so later roots need not agree with a false one.
abstract contract Roots is Pots {
    /// @dev A Held leaf states a wallet's earnings including the part that the zone still holds back. Spent leaves are only for watchers.
    /// Withdrawn is unused, and keeps the numbers of the first version.
    enum Kind {
        Earned,
        Spent,
        Withdrawn,
        Held,
        Refunded
    }

    /// @param arbiter decides the open dispute, even if the pot has had another arbiter since
    /// @param index counts the posts before the root's latest one
    struct Root {
        uint32 generation;
        uint40 finalAt;
        address challenger;
        bool rejected;
        address arbiter;
        uint40 periodEnd;
        uint48 index;
    }

    struct Newest {
        bytes32 posted;
        bytes32 previousFinal;
        uint40 postedAt;
        uint48 count;
    }

    /// @notice The arbiter has this long to decide, counted from the end of the dispute window.
    uint256 public constant DECISION_SECONDS = 1 days;

    uint256 private constant CLOCK_SKEW_SECONDS = 5 minutes;

    mapping(bytes32 zone => mapping(bytes32 root => Root)) private roots;
    mapping(bytes32 zone => Newest) private newest;

    /// @notice These are the bonds that the token refused to transfer when their disputes ended.
    mapping(address receiver => uint256) public unpaidBonds;

    event Posted(bytes32 indexed zone, bytes32 indexed root, uint40 periodEnd);
    event Disputed(bytes32 indexed zone, bytes32 indexed root, address challenger, string reason);
    event Objected(bytes32 indexed zone, bytes32 indexed root, address sender, string reason);
    event Resolved(bytes32 indexed zone, bytes32 indexed root, bool upheld);
    event DisputeExpired(bytes32 indexed zone, bytes32 indexed root);

    error PreviousRootPending(bytes32 root);
    error RootNotAccepted(bytes32 root);
    error PeriodEndFell(uint40 previous);
    error PeriodNotOver(uint40 periodEnd);
    error RootNotPending(bytes32 root);
    error AlreadyDisputed(address challenger);
    error NotDisputed(bytes32 root);
    error ArbiterHasTime(uint256 until);
    error ArbiterTooLate(uint256 deadline);
    error InvalidProof();

    /// @notice Only one root is pending at a time. A zone without changes posts its last final root again, to show that it still settles.
    /// @param periodEnd tells watchers which usage the root covers. It cannot fall until the roots are revoked, or a zone could explain two
    /// charges with the same usage.
    function post(bytes32 zone, bytes32 root, uint40 periodEnd) external {
        Pot storage pot = settledPot(zone);
        require(pendingRoot(zone) == 0, PreviousRootPending(newest[zone].posted));
        Root storage entry = roots[zone][root];
        require(root != 0 && !entry.rejected && entry.challenger == address(0), RootNotAccepted(root));
        bytes32 last = lastFinal(zone);
        require(periodEnd >= roots[zone][last].periodEnd, PeriodEndFell(roots[zone][last].periodEnd));
        require(periodEnd <= block.timestamp + CLOCK_SKEW_SECONDS, PeriodNotOver(periodEnd));
        if (root != last) {
            require(!isFinal(zone, root), RootNotAccepted(root));
            entry.generation = pot.generation;
            entry.finalAt = uint40(block.timestamp) + pot.terms.disputeSeconds;
        }
        (entry.periodEnd, entry.index) = (periodEnd, newest[zone].count);
        newest[zone] = Newest(root, last, uint40(block.timestamp), entry.index + 1);
        emit Posted(zone, root, periodEnd);
    }

    /// @notice Freezes the pending root against a bond. Earlier roots stay valid, and the zone can still charge.
    function dispute(bytes32 zone, bytes32 root, string calldata reason) external nonReentrant receives(pots[zone].terms.bond) {
        require(isPending(zone, root), RootNotPending(root));
        Root storage entry = roots[zone][root];
        require(entry.challenger == address(0), AlreadyDisputed(entry.challenger));
        entry.challenger = msg.sender;
        entry.arbiter = arbiterOf(zone);
        emit Disputed(zone, root, msg.sender, reason);
        SafeERC20.safeTransferFrom(token, msg.sender, address(this), pots[zone].terms.bond);
    }

    /// @notice Adds a reason to an open dispute, so that a sham dispute cannot keep a real reason from the arbiter.
    function object(bytes32 zone, bytes32 root, string calldata reason) external {
        challengerOf(zone, root);
        emit Objected(zone, root, msg.sender, reason);
    }

    /// @notice The arbiter judges the whole root. An upheld dispute rejects the root for good and returns the bond. Otherwise the
    /// pot's owner gets the bond.
    function resolve(bytes32 zone, bytes32 root, bool upheld) external nonReentrant {
        address challenger = challengerOf(zone, root);
        Root storage entry = roots[zone][root];
        require(msg.sender == entry.arbiter, WrongSender(entry.arbiter)); // guard: arbiter
        require(block.timestamp < entry.finalAt + DECISION_SECONDS, ArbiterTooLate(entry.finalAt + DECISION_SECONDS)); // guard: arbiter
        entry.challenger = address(0);
        if (upheld) (entry.finalAt, entry.rejected) = (0, true);
        emit Resolved(zone, root, upheld);
        payBond(upheld ? challenger : pots[zone].owner, pots[zone].terms.bond);
    }

    /// @notice Removes a root on which the arbiter has not decided in time, and returns the bond. The settler can post it again.
    function expireDispute(bytes32 zone, bytes32 root) external nonReentrant {
        address challenger = challengerOf(zone, root);
        uint256 deadline = roots[zone][root].finalAt + DECISION_SECONDS;
        require(block.timestamp >= deadline, ArbiterHasTime(deadline));
        delete roots[zone][root];
        emit DisputeExpired(zone, root);
        payBond(challenger, pots[zone].terms.bond);
    }

    /// @notice Pays a receiver's unpaid bonds. Anyone may pay the gas.
    function collectBonds(address receiver) external nonReentrant {
        uint256 amount = unpaidBonds[receiver];
        delete unpaidBonds[receiver];
        SafeERC20.safeTransfer(token, receiver, amount);
    }

    function rootOf(bytes32 zone, bytes32 root) external view returns (Root memory) {
        return roots[zone][root];
    }

    /// @return the root that is disputed or still in its dispute window, or zero
    function pendingRoot(bytes32 zone) public view returns (bytes32) {
        return isPending(zone, newest[zone].posted) ? newest[zone].posted : bytes32(0);
    }

    function lastPostedAt(bytes32 zone) public view returns (uint256) {
        return newest[zone].postedAt;
    }

    /// @return the newest final root, or zero if the current generation has none
    function lastFinal(bytes32 zone) public view returns (bytes32) {
        Newest memory candidates = newest[zone];
        if (isFinal(zone, candidates.posted)) return candidates.posted;
        return isFinal(zone, candidates.previousFinal) ? candidates.previousFinal : bytes32(0);
    }

    function isFinal(bytes32 zone, bytes32 root) public view returns (bool) {
        return isCurrent(zone, root) && !isPending(zone, root);
    }

    function isPending(bytes32 zone, bytes32 root) public view returns (bool) {
        Root storage entry = roots[zone][root];
        return isCurrent(zone, root) && (block.timestamp < entry.finalAt || entry.challenger != address(0));
    }

    /// @dev Returns the final root that contains a leaf, or reverts. A leaf is hashed twice, so that it cannot be taken for an inner node.
    function finalRootOf(bytes32 zone, address wallet, Kind kind, uint64 total, bytes32[] calldata proof) internal view returns (bytes32 root) {
        bytes32 leaf = keccak256(abi.encode(block.chainid, address(this), zone, token, wallet, kind, total));
        root = MerkleProof.processProofCalldata(proof, keccak256(bytes.concat(leaf)));
        require(isFinal(zone, root), InvalidProof()); // guard: stranger
    }

    /// @dev A receiver on the token's blocklist must not be able to keep a dispute open.
    function payBond(address receiver, uint64 bond) private {
        if (!SafeERC20.trySafeTransfer(token, receiver, bond)) unpaidBonds[receiver] += bond;
    }

    function isCurrent(bytes32 zone, bytes32 root) private view returns (bool) {
        Root storage entry = roots[zone][root];
        return entry.finalAt != 0 && entry.generation == pots[zone].generation;
    }

    function challengerOf(bytes32 zone, bytes32 root) private view returns (address challenger) {
        challenger = roots[zone][root].challenger;
        require(challenger != address(0), NotDisputed(root));
    }
}
