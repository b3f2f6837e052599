// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.limit;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Sums the usage of each bucket until the next report. Buckets beyond the limit are left out, and those are rarely the
 * busy ones, which appear early in each period. Thread-safe.
 */
final class UnsentUsage {
    static final int MAX_BUCKETS = 2048;

    private final Map<Long, Long> nanosByKey = new ConcurrentHashMap<>();

    void add(long key, long nanos) {
        if (nanosByKey.size() < MAX_BUCKETS || nanosByKey.containsKey(key)) {
            nanosByKey.merge(key, nanos, Long::sum);
        }
    }

    List<BucketUsage> take() {
        List<BucketUsage> taken = new ArrayList<>();
        for (Long key : List.copyOf(nanosByKey.keySet())) {
            Long nanos = nanosByKey.remove(key);
            if (nanos != null) {
                taken.add(new BucketUsage(key, nanos));
            }
        }
        return taken;
    }
}
