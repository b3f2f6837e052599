// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.path;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the largest packet that one path carries without relying on ICMP, in the manner of RFC 8899.
 *
 * <p>Each round of a search probes sizes at doubling distances above the largest confirmed one. After the search, the
 * result is verified regularly. Sizes are multiples of 16, because WireGuard pads packets to those.
 */
public final class MtuSearch {
    /** It fits an outer IPv6 packet of 1,280 bytes, and applies until more is known. */
    public static final int BASE = 1_200;
    /** It fits an outer IPv4 packet of 9,000 bytes. */
    public static final int MAX = 8_928;

    private static final int MIN = 576;
    private static final int ETHERNET = 1_440;
    private static final int STEP = 16;
    private static final int MAX_FRUITLESS_ROUNDS = 4;
    private static final int MAX_LOST_VERIFICATIONS = 6;
    private static final int VERIFY_EVERY_ROUNDS = 8;
    private static final int SEARCH_EVERY_ROUNDS = 1_200;

    private int confirmed = MIN;
    private boolean settled;
    private int roundsSinceGrowth;
    private int roundsSinceConfirmation;

    int mtu() {
        return settled ? confirmed : Math.max(confirmed, BASE);
    }

    /** Returns the sizes to probe. The caller starts a round only while small probes get replies. */
    List<Integer> nextRound(int ceiling) {
        if (++roundsSinceConfirmation >= VERIFY_EVERY_ROUNDS + MAX_LOST_VERIFICATIONS) {
            confirmed = MIN;
            settled = false;
            roundsSinceGrowth = 0;
            roundsSinceConfirmation = 0;
        }
        roundsSinceGrowth %= SEARCH_EVERY_ROUNDS;
        Set<Integer> sizes = new TreeSet<>();
        if (roundsSinceGrowth++ < MAX_FRUITLESS_ROUNDS) {
            int largest = Math.min(MAX, ceiling / STEP * STEP);
            sizes.addAll(List.of(BASE, ETHERNET, largest));
            for (int distance = STEP; distance < MAX; distance *= 2) {
                sizes.add(confirmed + distance);
            }
            sizes.removeIf(size -> size <= confirmed || size > largest);
        } else {
            settled = true;
        }
        if (roundsSinceConfirmation >= VERIFY_EVERY_ROUNDS) {
            sizes.add(confirmed);
        }
        return List.copyOf(sizes);
    }

    /** Looks for a larger size again, because the path may have changed. */
    void searchAgain() {
        roundsSinceGrowth = 0;
    }

    void acknowledged(int sizeBytes) {
        if (sizeBytes < confirmed || sizeBytes > MAX || sizeBytes % STEP != 0) {
            return;
        }
        roundsSinceConfirmation = 0;
        if (sizeBytes > confirmed) {
            confirmed = sizeBytes;
            roundsSinceGrowth = 0;
        }
    }
}
