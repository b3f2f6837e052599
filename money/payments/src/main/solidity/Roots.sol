// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {MerkleProof} from "@openzeppelin/contracts/utils/cryptography/MerkleProof.sol";
import {Pots} from "./Pots.sol";

/// @notice Merkle roots over the wallets' totals, and disputes. Only a zone's newest root can be pending, and time alone makes it final.
abstract contract Roots is Pots {
    enum Kind {
        Earned,
        Spent,
        Withdrawn
    }

    struct Root {
        bytes32 root;
        uint64 earned;
        uint64 withdrawn;
        uint40 periodEnd;
        uint40 postedAt;
        uint40 finalAt;
        address challenger;
    }

    mapping(bytes32 zone => Root[]) internal roots;
    /// @dev The position at which a root was first posted, counted from 1.
    mapping(bytes32 zone => mapping(bytes32 root => uint256)) private positions;
    /// @notice Roots that the arbiter has rejected.
    mapping(bytes32 zone => mapping(bytes32 root => bool)) public rejected;

    event Posted(bytes32 indexed zone, uint256 index, bytes32 root, uint40 periodEnd);
    event Disputed(bytes32 indexed zone, bytes32 indexed root, address challenger, string reason);
    event Resolved(bytes32 indexed zone, bytes32 indexed root, bool upheld);

    error PreviousRootPending();
    error InvalidPeriod(uint40 periodEnd, uint40 previous);
    error RootRejected(bytes32 root);
    error TotalsFell(uint64 previousEarned, uint64 previousWithdrawn);
    error MoreThanDeposited(uint256 total, uint64 deposited);
    error OverHourlyCap(uint64 growth, uint256 allowed);
    error RootNotPending(bytes32 root);
    error AlreadyDisputed(address challenger);
    error NotDisputed();

    /// @param earned the sum of the Earned leaves; claims never exceed it, whatever the leaves say
    /// @param withdrawn the same for the Withdrawn leaves
    function post(bytes32 zone, bytes32 root, uint40 periodEnd, uint64 earned, uint64 withdrawn) external {
        Pot storage pot = openPot(zone);
        require(msg.sender == pot.settler, WrongSender(pot.settler));
        require(finalCount(zone) == roots[zone].length, PreviousRootPending());
        require(root != 0 && !rejected[zone][root], RootRejected(root));
        Root memory last = lastFinal(zone);
        require(periodEnd > last.periodEnd && periodEnd <= block.timestamp + 5 minutes, InvalidPeriod(periodEnd, last.periodEnd));
        require(earned >= last.earned && withdrawn >= last.withdrawn, TotalsFell(last.earned, last.withdrawn));
        require(earned + withdrawn <= pot.deposited, MoreThanDeposited(earned + withdrawn, pot.deposited));
        uint256 allowed = (block.timestamp - lastSettled(zone)) * capOf(zone) / 1 hours;
        require(earned - last.earned <= allowed, OverHourlyCap(earned - last.earned, allowed));

        emit Posted(zone, roots[zone].length, root, periodEnd);
        uint40 time = uint40(block.timestamp);
        roots[zone].push(Root(root, earned, withdrawn, periodEnd, time, time + pot.terms.disputeSeconds, address(0)));
        if (positions[zone][root] == 0) positions[zone][root] = roots[zone].length;
    }

    /// @notice Freezes the pending root against a bond. Earlier roots stay claimable.
    function dispute(bytes32 zone, bytes32 root, string calldata reason) external nonReentrant receives(pots[zone].terms.bond) {
        Root storage entry = pending(zone, root);
        require(entry.challenger == address(0), AlreadyDisputed(entry.challenger));
        entry.challenger = msg.sender;
        emit Disputed(zone, root, msg.sender, reason);
        SafeERC20.safeTransferFrom(token, msg.sender, address(this), pots[zone].terms.bond);
    }

    /// @notice An upheld dispute removes the root and returns the bond. Otherwise the zone's owner gets the bond.
    function resolve(bytes32 zone, bytes32 root, bool upheld) external nonReentrant {
        Pot storage pot = pots[zone];
        require(msg.sender == pot.terms.arbiter, WrongSender(pot.terms.arbiter));
        Root storage entry = pending(zone, root);
        require(entry.challenger != address(0), NotDisputed());
        emit Resolved(zone, root, upheld);
        if (upheld) {
            rejected[zone][root] = true;
            dropPending(zone);
        } else {
            entry.challenger = address(0);
            SafeERC20.safeTransfer(token, pot.owner, pot.terms.bond);
        }
    }

    function rootCount(bytes32 zone) external view returns (uint256) {
        return roots[zone].length;
    }

    function rootAt(bytes32 zone, uint256 index) external view returns (Root memory) {
        return roots[zone][index];
    }

    function finalCount(bytes32 zone) public view returns (uint256 count) {
        count = roots[zone].length;
        if (count == 0) return 0;
        Root storage newest = roots[zone][count - 1];
        if (newest.challenger != address(0) || block.timestamp < newest.finalAt) count--;
    }

    /// @return root all zeros if no root is final
    function lastFinal(bytes32 zone) public view returns (Root memory root) {
        uint256 count = finalCount(zone);
        if (count > 0) root = roots[zone][count - 1];
    }

    /// @notice When the last final root was posted, or the time of the first deposit if that is later.
    function lastSettled(bytes32 zone) public view returns (uint64) {
        uint64 posted = lastFinal(zone).postedAt;
        return posted > pots[zone].fundedAt ? posted : pots[zone].fundedAt;
    }

    function isFinal(bytes32 zone, bytes32 root) public view returns (bool) {
        uint256 position = positions[zone][root];
        return position != 0 && position <= finalCount(zone);
    }

    /// @dev A leaf is hashed twice, so that it cannot be taken for an inner node.
    function rootOf(bytes32 zone, address wallet, Kind kind, uint64 total, bytes32[] calldata proof) internal view returns (bytes32) {
        bytes32 leaf = keccak256(abi.encode(block.chainid, address(this), zone, token, wallet, kind, total));
        return MerkleProof.processProofCalldata(proof, keccak256(bytes.concat(leaf)));
    }

    function dropPending(bytes32 zone) internal {
        uint256 count = roots[zone].length;
        if (finalCount(zone) == count) return;
        Root memory entry = roots[zone][count - 1];
        roots[zone].pop();
        if (positions[zone][entry.root] == count) delete positions[zone][entry.root];
        if (entry.challenger != address(0)) SafeERC20.safeTransfer(token, entry.challenger, pots[zone].terms.bond);
    }

    function pending(bytes32 zone, bytes32 root) private view returns (Root storage) {
        uint256 index = finalCount(zone);
        require(index < roots[zone].length && roots[zone][index].root == root, RootNotPending(root));
        return roots[zone][index];
    }
}
