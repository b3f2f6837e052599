// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.gossip;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import net.statemesh.daemon.Backoff;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which peer addresses to dial, and when. Configured addresses are always due and never evicted. Addresses
 * learned from peers are retried with backoff. Newer ones may replace them after one failure, or after many if they
 * have ever worked. It is thread-safe.
 */
final class AddressBook {
    static final int MAX_LEARNED = 256;
    /** The most addresses that the peers of one public subnet may contribute. */
    static final int MAX_PER_SOURCE = 64;
    /** Longer names are not valid in DNS, and passing them on would make this node's greeting too large for its peers. */
    private static final int MAX_HOST_BYTES = 253;
    /**
     * An address that has worked is evicted only after about a day of failures, so that a short outage erases nothing.
     */
    private static final int MAX_FAILURES_OF_REACHED = 2_700;

    private static final Backoff PAUSES = new Backoff(Duration.ofMillis(500), Duration.ofSeconds(32));

    private static final class Entry {
        final PeerAddress address;
        /** The public subnet of the peer that named it, if any. */
        @Nullable
        String source;

        boolean wasReached;
        int failures;
        long dueMillis = Long.MIN_VALUE;

        Entry(PeerAddress address) {
            this.address = address;
        }

        boolean isReplaceable() {
            return failures > (wasReached ? MAX_FAILURES_OF_REACHED : 0);
        }
    }

    private final Set<String> configured;
    private final Map<String, Entry> entries = new LinkedHashMap<>();

    AddressBook(List<PeerAddress> configured) {
        this.configured = configured.stream().map(PeerAddress::id).collect(Collectors.toUnmodifiableSet());
        configured.forEach(address -> entries.put(address.id(), new Entry(address)));
    }

    boolean isConfigured(String id) {
        return configured.contains(id);
    }

    void learn(PeerAddress address) {
        learn(address, null);
    }

    synchronized void learn(PeerAddress address, @Nullable String source) {
        Entry before = entries.get(address.id());
        if ((before != null && (!before.isReplaceable() || before.address.equals(address)))
                || address.host().getBytes(StandardCharsets.UTF_8).length > MAX_HOST_BYTES) {
            return;
        }
        List<Entry> ofSource = entries.values().stream()
                .filter(each -> source != null && source.equals(each.source))
                .toList();
        if (ofSource.size() >= MAX_PER_SOURCE && !evictOneOf(ofSource)) {
            return;
        }
        if (before == null && entries.size() - configured.size() >= MAX_LEARNED && !evictOneOf(entries.values())) {
            return;
        }
        Entry entry = new Entry(address);
        entry.source = source;
        entries.put(address.id(), entry);
    }

    /** Lets the next {@link #learn} replace a failing address, because its own node names another. Other peers cannot erase a saved address. */
    synchronized void announced(PeerAddress own) {
        Entry before = entries.get(own.id());
        if (before != null && before.failures > 0 && !before.address.equals(own)) {
            before.wasReached = false;
        }
    }

    private boolean evictOneOf(Collection<Entry> candidates) {
        Optional<Entry> worst =
                candidates.stream().filter(Entry::isReplaceable).max(Comparator.comparingInt(each -> each.failures));
        worst.ifPresent(each -> entries.remove(each.address.id()));
        return worst.isPresent();
    }

    /** Returns the learned addresses at which a peer has ever been reached. */
    synchronized List<PeerAddress> reached() {
        return entries.values().stream()
                .filter(each -> each.wasReached && !isConfigured(each.address.id()))
                .map(each -> each.address)
                .toList();
    }

    /** Adds an address that {@link #reached} returned before a restart. */
    synchronized void restore(PeerAddress address) {
        if (!isConfigured(address.id())) {
            learn(address);
            answered(address);
        }
    }

    /** Returns the addresses that may be dialed now, configured ones first. */
    synchronized List<PeerAddress> due(long nowMillis) {
        return entries.values().stream()
                .filter(each -> each.dueMillis <= nowMillis)
                .map(each -> each.address)
                .toList();
    }

    /** Returns addresses without recent failures, including untried ones, to share with peers. */
    synchronized List<PeerAddress> answering(int most) {
        return entries.values().stream()
                .filter(each -> each.failures == 0)
                .map(each -> each.address)
                .limit(most)
                .toList();
    }

    synchronized void answered(PeerAddress address) {
        entries.computeIfPresent(address.id(), (_, before) -> {
            Entry entry = new Entry(address);
            entry.source = before.source;
            entry.wasReached = true;
            return entry;
        });
    }

    synchronized void failed(PeerAddress address, long nowMillis) {
        Entry entry = entries.get(address.id());
        if (entry != null && entry.address.equals(address) && !isConfigured(address.id())) {
            entry.failures++;
            entry.dueMillis = nowMillis + PAUSES.after(entry.failures).toMillis();
        }
    }
}
