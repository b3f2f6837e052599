// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.store;

import java.util.ArrayDeque;
import java.util.Deque;

/** Limits the memory of parsed JSON trees by second-chance eviction. An evicted tree is parsed again on demand. */
final class ParsedTrees {
    /** Measured in JSON bytes. A tree takes about ten times as much memory. */
    static final long MAX_JSON_BYTES = 4L << 20;

    private final long maxJsonBytes;
    private final Deque<StoredObject> kept = new ArrayDeque<>();
    private long jsonBytes;

    ParsedTrees() {
        this(MAX_JSON_BYTES);
    }

    ParsedTrees(long maxJsonBytes) {
        this.maxJsonBytes = maxJsonBytes;
    }

    /** Registers a new tree, and evicts trees that were not used recently if the limit is exceeded. */
    synchronized void keep(StoredObject parsed) {
        kept.addLast(parsed);
        jsonBytes += parsed.sizeBytes();
        while (jsonBytes > maxJsonBytes && kept.size() > 1) {
            StoredObject oldest = kept.removeFirst();
            if (oldest.wasUsed()) {
                kept.addLast(oldest);
            } else {
                oldest.forgetTree();
                jsonBytes -= oldest.sizeBytes();
            }
        }
    }
}
