// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

/// @notice A wallet's money in one pot. The balance belongs to the wallet until the zone charges it.
/// @param allowance the part of the balance that the zone could charge at `accruedAt`
/// @param remainder what rounding has left over, in micro-dollars times seconds per hour
/// @param hasSetLimit whether the wallet has ever set a limit, even one of zero
/// @param formerLimit the highest limit before a reduction, which sizes the allowance until `formerLimitUntil`
/// @param requested the amount of the open withdrawal request, which anyone can have paid from `payableAt`
/// @param charged this and the next three fields are lifetime totals
/// @param autoClaim the amount from which the wallet asks the zone to claim for it, or zero. The contract does not act on it.
struct Account {
    uint64 balance;
    uint64 allowance;
    uint64 hourlyLimit;
    uint40 accruedAt;
    uint16 remainder;
    bool hasSetLimit;
    uint64 formerLimit;
    uint40 formerLimitUntil;
    uint40 payableAt;
    uint64 requested;
    uint64 charged;
    uint64 refunded;
    uint64 claimed;
    uint64 withdrawn;
    uint64 autoClaim;
}

using Accounting for Account global;

/// @notice These functions are the only ones that change a balance. They bound a wallet's loss, whatever the zone does.
/// @dev The allowance is a token bucket. Each change first brings it up to date, so no change has an effect on the past.
library Accounting {
    /// @dev The allowance holds at most this many hours of the limit. A daily charge fits, unless the wallet gives notice.
    uint256 internal constant WINDOW_HOURS = 36;

    /// @dev The zone has this long to charge the usage before a withdrawal request or a lower limit.
    uint40 internal constant NOTICE_SECONDS = 23 hours;

    /// @dev A withdrawal request caps the growth of the allowance, but leaves what has accrued for past usage.
    function currentAllowance(Account storage account) internal view returns (uint64) {
        uint256 allowance = account.balance;
        allowance = Math.max(account.allowance, allowance - account.requested); // guard: withdrawal
        allowance = Math.min(allowance, account.allowance + unaccrued(account) / 1 hours); // guard: limit
        allowance = Math.min(allowance, recentLimit(account) * WINDOW_HOURS); // guard: window
        return uint64(allowance);
    }

    function credit(Account storage account, uint64 amount) internal {
        accrue(account);
        account.balance += amount;
    }

    function setLimit(Account storage account, uint64 hourlyLimit) internal {
        accrue(account); // guard: limit
        if (hourlyLimit < account.hourlyLimit) {
            account.formerLimit = recentLimit(account); // guard: customer
            account.formerLimitUntil = uint40(block.timestamp) + NOTICE_SECONDS;
        }
        account.hourlyLimit = hourlyLimit;
        account.hasSetLimit = true;
    }

    /// @dev Raises the lifetime charges towards a total, as far as the allowance permits.
    function charge(Account storage account, uint64 total) internal returns (uint64 amount) {
        accrue(account);
        amount = uint64(Math.min(Math.saturatingSub(total, account.charged), account.allowance));
        account.allowance -= amount; // guard: limit
        account.balance -= amount; // guard: solvency
        account.charged += amount;
        account.requested = uint64(Math.min(account.requested, account.balance));
    }

    /// @dev Raises the lifetime refunds towards a total. A wallet gets back no more than it was charged.
    function refund(Account storage account, uint64 total, uint64 available) internal returns (uint64 amount) {
        amount = uint64(Math.min(Math.saturatingSub(Math.min(total, account.charged), account.refunded), available));
        account.refunded += amount;
        account.credit(amount);
    }

    /// @dev Only a higher amount starts the notice period again.
    function request(Account storage account, uint64 amount) internal returns (uint64) {
        accrue(account);
        amount = uint64(Math.min(amount, account.balance));
        if (amount > account.requested) account.payableAt = uint40(block.timestamp) + NOTICE_SECONDS; // guard: customer
        return account.requested = amount;
    }

    function withdraw(Account storage account) internal returns (uint64 amount) {
        accrue(account);
        amount = account.requested;
        account.requested = 0;
        account.withdrawn += amount;
        account.balance -= amount; // guard: solvency
        account.allowance = uint64(Math.min(account.allowance, account.balance));
    }

    function accrue(Account storage account) private {
        account.allowance = account.currentAllowance();
        account.remainder = uint16(unaccrued(account) % 1 hours);
        account.accruedAt = uint40(block.timestamp);
    }

    function recentLimit(Account storage account) private view returns (uint64) {
        bool isFormerLimitInForce = block.timestamp < account.formerLimitUntil && account.formerLimit > account.hourlyLimit;
        return isFormerLimitInForce ? account.formerLimit : account.hourlyLimit;
    }

    function unaccrued(Account storage account) private view returns (uint256) {
        return account.hourlyLimit * (block.timestamp - account.accruedAt) + account.remainder;
    }
}
