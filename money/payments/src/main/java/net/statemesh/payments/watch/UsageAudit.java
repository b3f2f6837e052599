// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.watch;

import java.util.Optional;

/** Explains a wallet's payments with the usage records that nodes have signed. */
@FunctionalInterface
public interface UsageAudit {
    /**
     * What the audit has found.
     *
     * @param verifiedMicros the payments that the records explain
     * @param unreadableMicros the payments for which the watcher may not or can no longer read the records
     * @param fault why a bill contradicts its records
     */
    record Result(long verifiedMicros, long unreadableMicros, Optional<String> fault) {}

    /** Checks the payments that the zone booked after one epoch second and up to another. It may stop once it has verified {@code micros}. */
    Result explain(long after, long until, long micros);
}
