// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.backup;

import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;

/** A bucket whose objects a test can reach. */
public final class MemoryBucket implements Bucket {
    public final NavigableMap<String, byte[]> objects = new ConcurrentSkipListMap<>();

    /** Extents that it gives before it keeps readers waiting. */
    public final Semaphore extentReads = new Semaphore(1 << 20);

    @Override
    public Optional<byte[]> get(String name, int maxBytes) {
        extentReads.acquireUninterruptibly(name.startsWith("extents/") ? 1 : 0);
        return Optional.ofNullable(objects.get(name));
    }

    @Override
    public void put(String name, byte[] content) {
        objects.put(name, content);
    }

    @Override
    public void delete(String name) {
        objects.remove(name);
    }

    @Override
    public NavigableSet<String> list(String prefix) {
        return objects.keySet().stream()
                .filter(name -> name.startsWith(prefix))
                .map(name -> name.substring(prefix.length()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public void close() {}
}
