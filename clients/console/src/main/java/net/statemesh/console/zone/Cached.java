// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.zone;

import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Remembers a value for a short time, to reduce the load on the API server. Failures are not cached, and concurrent
 * misses each call the source.
 */
public final class Cached<T> implements Supplier<T> {
    private final Supplier<T> source;
    private final Duration lifetime;
    private @Nullable T value;
    private long readNanos;

    public Cached(Duration lifetime, Supplier<T> source) {
        this.lifetime = lifetime;
        this.source = source;
    }

    @Override
    public T get() {
        synchronized (this) {
            if (value != null && System.nanoTime() - readNanos < lifetime.toNanos()) {
                return value;
            }
        }
        // The lock is not held here, so that requests do not queue behind a source that hangs.
        T fresh = source.get();
        synchronized (this) {
            value = fresh;
            readNanos = System.nanoTime();
        }
        return fresh;
    }
}
