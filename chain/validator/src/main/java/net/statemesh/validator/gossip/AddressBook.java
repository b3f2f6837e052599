// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.gossip;

import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import net.statemesh.daemon.Backoff;

/**
 * Whom a node calls, and when. Those of its configuration are called as long as they are missing. The others are hearsay: they are called ever
 * more seldom while they do not answer, and give way to newer addresses then. Any thread may call.
 */
final class AddressBook {
    /** Most addresses that peers have named. */
    static final int MAX_LEARNED = 256;

    private static final Backoff PAUSES = new Backoff(Duration.ofMillis(500), Duration.ofSeconds(32));

    private static final class Entry {
        final PeerAddress address;
        int failures;
        long dueMillis = Long.MIN_VALUE;

        Entry(PeerAddress address) {
            this.address = address;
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

    synchronized void learn(PeerAddress address) {
        Entry before = entries.get(address.id());
        if (before != null && (before.failures == 0 || before.address.equals(address))) {
            return;
        }
        if (before == null && entries.size() - configured.size() >= MAX_LEARNED) {
            Entry worst = entries.values().stream()
                    .max(Comparator.comparingInt(each -> each.failures))
                    .orElseThrow();
            if (worst.failures == 0) {
                return;
            }
            entries.remove(worst.address.id());
        }
        entries.put(address.id(), new Entry(address));
    }

    /** The configured ones first. */
    synchronized List<PeerAddress> due(long nowMillis) {
        return entries.values().stream()
                .filter(each -> each.dueMillis <= nowMillis)
                .map(each -> each.address)
                .toList();
    }

    /** Those that are worth telling others. */
    synchronized List<PeerAddress> answering(int most) {
        return entries.values().stream()
                .filter(each -> each.failures == 0)
                .map(each -> each.address)
                .limit(most)
                .toList();
    }

    synchronized void answered(PeerAddress address) {
        entries.replace(address.id(), new Entry(address));
    }

    synchronized void failed(PeerAddress address, long nowMillis) {
        Entry entry = entries.get(address.id());
        if (entry != null && entry.address.equals(address) && !isConfigured(address.id())) {
            entry.failures++;
            entry.dueMillis = nowMillis + PAUSES.after(entry.failures).toMillis();
        }
    }
}
