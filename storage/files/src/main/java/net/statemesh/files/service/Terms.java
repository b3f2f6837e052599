// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.service;

import java.time.Duration;

/**
 * The durations of the two leases.
 *
 * @param cache how long a client may trust its cache without a renewal, and so the longest that a change waits for
 *     an unreachable client
 * @param session how long a silent client keeps its locks and its right to write
 */
public record Terms(Duration cache, Duration session) {
    public static final Terms DEFAULT = new Terms(Duration.ofSeconds(3), Duration.ofSeconds(15));

    /**
     * How long a session waits after a restart. A daemon may start slowly, and the route to a new service takes time to
     * reach all nodes.
     */
    Duration handOver() {
        return session.multipliedBy(4);
    }
}
