// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api;

import io.fabric8.kubernetes.client.informers.cache.Indexer;
import java.util.List;

/**
 * Reads an informer's index under the indexer's lock. An update removes an object from the index and adds it again
 * while holding that lock, so an unlocked reader could miss a running pod.
 */
public final class ConsistentIndex {
    private ConsistentIndex() {}

    public static <T> List<T> read(Indexer<T> indexer, String index, String key) {
        synchronized (indexer) {
            return indexer.byIndex(index, key);
        }
    }
}
