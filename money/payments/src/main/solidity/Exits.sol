// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {Roots} from "./Roots.sol";

/// @notice Returns deposits without the zone's help after it has stopped settling. Operators keep what the last final root gave them.
/// @dev The leaves may have vanished with the zone, so an exit needs no proof. Instead, anyone may first prove what any wallet has spent.
/// With all proofs, each wallet gets exactly its balance. Spending that nobody proves is shared in proportion.
abstract contract Exits is Roots {
    struct Spending {
        address wallet;
        uint64 total;
        bytes32[] proof;
    }

    event Closed(bytes32 indexed zone);
    event Exited(bytes32 indexed zone, address indexed wallet, uint256 amount);

    error StillSettling(uint256 closableAt);
    error NotInProofPeriod();
    error ExitNotOpen();
    error InvalidProof();
    error NothingDue();

    function close(bytes32 zone) external nonReentrant {
        Pot storage pot = openPot(zone);
        uint256 closableAt = lastSettled(zone) + pot.terms.exitSeconds;
        require(pot.deposited > 0 && block.timestamp >= closableAt, StillSettling(closableAt));
        pot.closedAt = uint64(block.timestamp);
        emit Closed(zone);
        dropPending(zone);
    }

    function proveSpent(bytes32 zone, Spending[] calldata list) external {
        require(block.timestamp < exitOpensAt(zone), NotInProofPeriod());
        bytes32 root = lastFinal(zone).root;
        for (uint256 i = 0; i < list.length; i++) {
            Spending calldata each = list[i];
            require(rootOf(zone, each.wallet, Kind.Spent, each.total, each.proof) == root, InvalidProof());
            Account storage account = accounts[zone][each.wallet];
            uint64 spent = account.deposited - account.withdrawn;
            if (each.total < spent) spent = each.total;
            if (spent > account.provenSpent) {
                pots[zone].provenSpent += spent - account.provenSpent;
                account.provenSpent = spent;
            }
        }
    }

    /// @notice Anyone may pay the gas. The tokens go to the wallet.
    function exit(bytes32 zone, address wallet) external nonReentrant {
        require(pots[zone].closedAt != 0 && block.timestamp >= exitOpensAt(zone), ExitNotOpen());
        uint256 amount = exitAmount(zone, wallet);
        require(amount > 0, NothingDue());
        accounts[zone][wallet].exited = true;
        emit Exited(zone, wallet, amount);
        SafeERC20.safeTransfer(token, wallet, amount);
    }

    function exitAmount(bytes32 zone, address wallet) public view returns (uint256) {
        Pot storage pot = pots[zone];
        Account storage account = accounts[zone][wallet];
        uint256 share = account.deposited - account.withdrawn - account.provenSpent;
        if (share == 0 || account.exited) return 0;
        uint256 kept = pot.deposited - pot.withdrawn;
        return share * (kept - lastFinal(zone).earned) / (kept - pot.provenSpent);
    }

    /// @return zero while the pot is open
    function exitOpensAt(bytes32 zone) public view returns (uint256) {
        Pot storage pot = pots[zone];
        return pot.closedAt == 0 ? 0 : pot.closedAt + pot.terms.exitSeconds / 2;
    }
}
