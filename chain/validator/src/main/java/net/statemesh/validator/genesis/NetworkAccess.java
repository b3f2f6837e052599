// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.genesis;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.evm.type.Address;
import net.statemesh.validator.gossip.PeerAddress;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a network file that tell a new machine how to join. They are not part of the genesis, so they can change at any time.
 *
 * @param peers bootstrap nodes as {@code ID@HOST:PORT}
 * @param billing null until the network has a stablecoin
 * @param rpc public JSON-RPC URLs, which a joining node trusts instead of verifying the chain itself
 */
public record NetworkAccess(List<String> peers, @Nullable Billing billing, List<String> rpc) {
    public static final NetworkAccess NONE = new NetworkAccess(List.of(), null);
    static final List<String> FIELDS = List.of("peers", "billing", "rpc");
    private static final int MAX_PEERS = 32;
    private static final int MAX_URLS = 8;

    /** The terms with which a new zone opens its pot. */
    public record Billing(Address stablecoin, Address arbiter, long disputeSeconds, long bondMicros) {
        /** A root must be final before that of the next hour is due. */
        private static final long MAX_DISPUTE_SECONDS = 55 * 60;

        public Billing {
            if (disputeSeconds < 1 || disputeSeconds > MAX_DISPUTE_SECONDS) {
                throw new IllegalArgumentException(
                        "disputeSeconds is " + disputeSeconds + "; it must be from 1 to " + MAX_DISPUTE_SECONDS);
            }
            if (bondMicros < 1) {
                throw new IllegalArgumentException("bondMicros is " + bondMicros + "; it must be positive");
            }
            if (stablecoin.equals(Address.ZERO) || arbiter.equals(Address.ZERO)) {
                throw new IllegalArgumentException("stablecoin and arbiter must not be the zero address");
            }
        }
    }

    public NetworkAccess(List<String> peers, @Nullable Billing billing) {
        this(peers, billing, List.of());
    }

    public NetworkAccess {
        rpc = List.copyOf(rpc);
        if (rpc.size() > MAX_URLS || !rpc.stream().allMatch(url -> url.matches("https?://[!-~]+"))) {
            throw new IllegalArgumentException(
                    "rpc is " + rpc + "; at most " + MAX_URLS + " URLs with https:// or http:// are accepted");
        }
        if (peers.size() > MAX_PEERS) {
            throw new IllegalArgumentException(
                    "peers has " + peers.size() + " entries; at most " + MAX_PEERS + " are accepted");
        }
        peers = peers.stream()
                .map(peer -> PeerAddress.of(peer).toString())
                .distinct()
                .toList();
        for (String peer : peers) {
            if (Set.of("0.0.0.0", "::").contains(PeerAddress.of(peer).host())) {
                throw new IllegalArgumentException(
                        "'" + peer + "' has a wildcard address; use one that other machines can reach");
            }
        }
    }

    public NetworkAccess withRpc(List<String> urls) {
        return new NetworkAccess(peers, billing, urls);
    }

    /** Returns the peers of both lists. A node that is in both gets its newer address. */
    public static List<String> merged(List<String> older, List<String> newer) {
        Map<String, String> byId = new LinkedHashMap<>();
        Stream.concat(older.stream(), newer.stream())
                .forEach(peer -> byId.put(PeerAddress.of(peer).id(), peer));
        return List.copyOf(byId.values());
    }
}
