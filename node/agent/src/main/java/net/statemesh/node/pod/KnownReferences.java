// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.pod;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * An in-memory LRU cache of the ConfigMaps and Secrets that this node's pods refer to. It lets containers restart while
 * the API server is unavailable.
 */
public final class KnownReferences {
    private static final int MAX_OBJECTS = 512;

    private record Key(String kind, String namespace, String name) {}

    private final Map<Key, Optional<Map<String, byte[]>>> last = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Key, Optional<Map<String, byte[]>>> eldest) {
            return size() > MAX_OBJECTS;
        }
    };

    public synchronized void learn(String kind, String namespace, String name, Optional<Map<String, byte[]>> data) {
        last.put(new Key(kind, namespace, name), data);
    }

    /** Returns empty on a cache miss. The inner value is empty if the object did not exist. */
    synchronized Optional<Optional<Map<String, byte[]>>> recall(String kind, String namespace, String name) {
        return Optional.ofNullable(last.get(new Key(kind, namespace, name)));
    }
}
