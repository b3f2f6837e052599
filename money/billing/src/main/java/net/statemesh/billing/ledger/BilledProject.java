// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.ledger;

import java.util.OptionalLong;

/**
 * A project as the ledger knows it. Times are seconds since the epoch.
 *
 * @param deleted 0 while it exists
 * @param wallet the linked wallet, or empty
 * @param links counts the changes of the wallet
 * @param monthMicros what it has paid in the month for which it was read
 * @param requiredMicros what it needs to keep running, or to be resumed
 * @param selfService whether a user has created it without an administrator
 */
public record BilledProject(
        String uid,
        String name,
        long created,
        long deleted,
        String wallet,
        long links,
        OptionalLong limitMicros,
        long monthMicros,
        boolean hasWebhook,
        long hourlyMicros,
        FundingState state,
        long requiredMicros,
        boolean selfService) {
    public BilledProject(
            String uid,
            String name,
            long created,
            long deleted,
            String wallet,
            long links,
            OptionalLong limitMicros,
            long monthMicros,
            boolean hasWebhook,
            long hourlyMicros,
            FundingState state,
            long requiredMicros) {
        this(
                uid,
                name,
                created,
                deleted,
                wallet,
                links,
                limitMicros,
                monthMicros,
                hasWebhook,
                hourlyMicros,
                state,
                requiredMicros,
                /* selfService= */ false);
    }

    public String linkChallenge() {
        return uid + "/" + links;
    }
}
