// SPDX-License-Identifier: Apache-2.0
package net.statemesh.client;

import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import net.statemesh.api.error.StateMeshException;

/** The registry of towers, by way of several nodes of the chain: it stays with one until that fails or stands still. One thread at a time. */
public final class TowerRegistry {
    /** Longer than a chain that lives goes without a block. */
    private static final Duration STANDSTILL = Duration.ofSeconds(6);

    private final List<ChainClient> nodes;
    private final LongSupplier nanos;
    private int current;
    private long block = -1;
    private long movedNanos;

    /** @param urls of JSON-RPC; at least one */
    public TowerRegistry(List<String> urls) {
        this(urls, System::nanoTime);
    }

    TowerRegistry(List<String> urls, LongSupplier nanos) {
        this.nodes = urls.stream().map(ChainClient::new).toList();
        this.nanos = nanos;
    }

    /** The newest state; the failure of the last node when none answers. */
    public ChainState now() {
        for (int left = nodes.size() - 1; ; left--) {
            try {
                ChainState state = ChainState.at(nodes.get(current));
                notice(state.block());
                return state;
            } catch (StateMeshException e) {
                takeNext();
                if (left == 0) {
                    throw e;
                }
            }
        }
    }

    private void notice(long newest) {
        if (newest > block) {
            block = newest;
            movedNanos = nanos.getAsLong();
        } else if (nanos.getAsLong() - movedNanos > STANDSTILL.toNanos()) {
            takeNext();
        }
    }

    private void takeNext() {
        current = (current + 1) % nodes.size();
    }
}
