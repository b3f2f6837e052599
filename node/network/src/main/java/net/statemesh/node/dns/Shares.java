// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.dns;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;

/** Keeps one client from taking what all share: so many things at once for all, and so many for each. */
final class Shares {
    private final int maxAtOnce;
    private final int maxOfOne;
    private final Map<InetAddress, Integer> taken = new HashMap<>();
    private int all;

    Shares(int maxAtOnce, int maxOfOne) {
        this.maxAtOnce = maxAtOnce;
        this.maxOfOne = maxOfOne;
    }

    /** False when there is none left for this client; otherwise {@link #giveBack} is owed. */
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
