// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.settle;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.evm.type.Address;

/**
 * Counts the relay's requests per hour, in memory. Wallets cost nothing, so part of the zone's limit is reserved for
 * those with money at stake: using all of it up takes $5,500 in the pot.
 */
final class RelayQuota {
    static final int MAX_PER_WALLET_AND_HOUR = 20;

    /** A part of the limit, for wallets that have {@code stakeMicros} at stake for each of their requests. */
    private record Share(long stakeMicros, int requestsPerHour) {}

    private static final List<Share> SHARES =
            List.of(new Share(0, 1_000), new Share(1_000_000, 500), new Share(10_000_000, 500));

    private final Map<Address, Integer> byWallet = new HashMap<>();
    private final Map<Share, Integer> byShare = new HashMap<>();
    private long countedHour;

    /** Counts a request, or returns why it is refused. */
    synchronized Optional<String> take(Address wallet, long stakeMicros, long hour) {
        if (hour > countedHour) {
            byWallet.clear();
            byShare.clear();
            countedHour = hour;
        }
        int requests = byWallet.getOrDefault(wallet, 0) + 1;
        if (requests > MAX_PER_WALLET_AND_HOUR) {
            return Optional.of("the hourly limit of " + MAX_PER_WALLET_AND_HOUR + " requests per wallet is reached");
        }
        for (Share share : SHARES) {
            if (stakeMicros / requests >= share.stakeMicros()
                    && byShare.getOrDefault(share, 0) < share.requestsPerHour()) {
                byShare.merge(share, 1, Integer::sum);
                byWallet.put(wallet, requests);
                return Optional.empty();
            }
        }
        return Optional.of("the zone's hourly limit for wallets of this size is reached");
    }
}
