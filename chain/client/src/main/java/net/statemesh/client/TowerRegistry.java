// SPDX-License-Identifier: Apache-2.0
package net.statemesh.client;

import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import net.statemesh.api.error.StateMeshException;

/**
 * Reads the chain's state from one of several nodes. It tries the next at once if a node fails or is syncing, and at
 * the following call if it has stalled. It is not thread-safe.
 */
public final class TowerRegistry {
    /** Longer than the default block interval. */
    private static final Duration STALL_TIMEOUT = Duration.ofSeconds(6);

    private final List<ChainClient> nodes;
    private final LongSupplier nanos;
    private int current;
    private long block = -1;
    private long movedNanos;

    public TowerRegistry(List<String> urls) {
        this(urls, System::nanoTime);
    }

    TowerRegistry(List<String> urls, LongSupplier nanos) {
        this.nodes = urls.stream().map(ChainClient::new).toList();
        this.nanos = nanos;
    }

    /**
     * Returns one node's latest state, which after a failover can be older than the previous result. If all nodes fail,
     * it throws the last failure.
     */
    public ChainState now() {
        for (int left = nodes.size() - 1; ; left--) {
            try {
                ChainState state = ChainState.at(nodes.get(current));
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
        current = (current + 1) % nodes.size();
    }
}
