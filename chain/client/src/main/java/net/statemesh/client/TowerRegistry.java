// SPDX-License-Identifier: Apache-2.0
package net.statemesh.client;

import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import net.statemesh.api.error.StateMeshException;

/**
 * Reads the chain's state from one of several nodes. It tries the next at once if a node fails or is syncing, and at
 * the following call if it has stalled. It is not thread-safe.
 */
public final class TowerRegistry {
    /** Longer than the default block interval. */
    private static final Duration STALL_TIMEOUT = Duration.ofSeconds(6);

    private final Supplier<List<String>> urls;
    private final LongSupplier nanos;
    private int current;
    private long block = -1;
    private long movedNanos;

    public TowerRegistry(List<String> urls) {
        this(urls, System::nanoTime);
    }

    TowerRegistry(List<String> urls, LongSupplier nanos) {
        this(() -> urls, nanos);
    }

    private TowerRegistry(Supplier<List<String>> urls, LongSupplier nanos) {
        this.urls = urls;
        this.nanos = nanos;
    }

    /** Returns a registry that asks for the current URLs at each call. */
    public static TowerRegistry following(Supplier<List<String>> urls) {
        return new TowerRegistry(urls, System::nanoTime);
    }

    /**
     * Returns one node's latest state, which after a failover can be older than the previous result. If all nodes fail,
     * it throws the last failure.
     */
    public ChainState now() {
        List<String> nodes = urls.get();
        for (int left = nodes.size() - 1; ; left--) {
            try {
                current %= nodes.size();
                ChainState state = ChainState.at(new ChainClient(nodes.get(current)));
                trackProgress(state.block());
                return state;
            } catch (StateMeshException e) {
                failOver();
                if (left == 0) {
                    throw e;
                }
            }
        }
    }

    private void trackProgress(long newest) {
        if (newest > block) {
            block = newest;
            movedNanos = nanos.getAsLong();
        } else if (nanos.getAsLong() - movedNanos > STALL_TIMEOUT.toNanos()) {
            failOver();
        }
    }

    private void failOver() {
        current++;
    }
}
