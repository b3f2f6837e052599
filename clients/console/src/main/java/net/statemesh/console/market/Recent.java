// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.market;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Shares one result among all visitors for a short time, so that the load on the zone does not grow with their number.
 */
final class Recent implements Supplier<JsonNode> {
    private final Duration maxAge;
    private final Supplier<JsonNode> source;
    private @Nullable JsonNode value;
    private long readNanos;

    Recent(Duration maxAge, Supplier<JsonNode> source) {
        this.maxAge = maxAge;
        this.source = source;
    }

    @Override
    public synchronized JsonNode get() {
        if (value == null || System.nanoTime() - readNanos > maxAge.toNanos()) {
            value = source.get();
            readNanos = System.nanoTime();
        }
        return value;
    }
}
