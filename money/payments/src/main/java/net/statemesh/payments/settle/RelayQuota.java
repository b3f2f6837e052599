// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.settle;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.evm.type.Address;
import net.statemesh.payments.contract.RelayedCall;

/**
 * Counts the relay's requests, in memory. Wallets cost nothing, so part of the zone's hourly limit is reserved for those with money at stake.
 * A wallet with a dollar at stake also has a few requests per day that no other wallet can use up.
 */
final class RelayQuota {
    static final int MAX_PER_WALLET_AND_HOUR = 20;

    /** This applies to each function, because anyone can relay a wallet's claims. */
    static final int OWN_REQUESTS_PER_DAY = 2;

    private static final long OWN_REQUESTS_STAKE_MICROS = 1_000_000;

    private record Function(Address wallet, RelayedCall.Kind kind) {}

    /** A part of the limit, for wallets that have {@code stakeMicros} at stake for each of their requests. */
    private record Share(long stakeMicros, int requestsPerHour) {}

    private static final List<Share> SHARES =
            List.of(new Share(0, 1_000), new Share(1_000_000, 500), new Share(10_000_000, 500));

    private final Map<Address, Integer> byWallet = new HashMap<>();
    private final Map<Share, Integer> byShare = new HashMap<>();
    private final Map<Function, Integer> ownRequests = new HashMap<>();
    private long countedHour;

    /** Counts a request, or returns why it is refused. */
    synchronized Optional<String> take(Address wallet, RelayedCall.Kind kind, long stakeMicros, long hour) {
        if (Duration.ofHours(hour).toDays() > Duration.ofHours(countedHour).toDays()) {
            ownRequests.clear();
        }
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
        Function function = new Function(wallet, kind);
        if (stakeMicros >= OWN_REQUESTS_STAKE_MICROS && ownRequests.getOrDefault(function, 0) < OWN_REQUESTS_PER_DAY) {
            ownRequests.merge(function, 1, Integer::sum);
            return Optional.empty();
        }
        return Optional.of("the zone's hourly limit for wallets of this size is reached");
    }
}
