// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.dns;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;

/** Limits concurrent operations in total and per client, so that one client cannot starve the others. */
final class ClientLimiter {
    private final int maxAtOnce;
    private final int maxOfOne;
    private final Map<InetAddress, Integer> taken = new HashMap<>();
    private int all;

    ClientLimiter(int maxAtOnce, int maxOfOne) {
        this.maxAtOnce = maxAtOnce;
        this.maxOfOne = maxOfOne;
    }

    /** Takes a permit if one is available. The caller must then call {@link #giveBack}. */
    synchronized boolean take(InetAddress client) {
        int own = taken.getOrDefault(client, 0);
        if (all == maxAtOnce || own == maxOfOne) {
            return false;
        }
        all++;
        taken.put(client, own + 1);
        return true;
    }

    synchronized void giveBack(InetAddress client) {
        all--;
        taken.computeIfPresent(client, (who, own) -> own == 1 ? null : own - 1);
    }
}
