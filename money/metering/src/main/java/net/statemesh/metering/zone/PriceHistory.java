// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.zone;

import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.price.Prices;

/** Remembers the lowest prices since any time, so that an increase applies only to what is created after it. Pure. */
record PriceHistory(List<Earlier> earlier, Prices current) {
    static final PriceHistory NONE = new PriceHistory(List.of(), Prices.NONE);

    private static final int MAX_INCREASES = 8;

    /** The prices for what was created before {@code until}. */
    record Earlier(long until, Prices lowest) {}

    Prices lowestSince(long created) {
        for (Earlier step : earlier) {
            if (created < step.until()) {
                return step.lowest();
            }
        }
        return current;
    }

    PriceHistory with(long now, Prices prices) {
        if (prices.equals(current)) {
            return this;
        }
        List<Earlier> steps = new ArrayList<>(earlier);
        steps.add(new Earlier(now, current));
        steps.replaceAll(step -> new Earlier(step.until(), step.lowest().min(prices)));
        steps.removeIf(step -> step.lowest().equals(prices));
        if (steps.size() > MAX_INCREASES) {
            // Merging the two oldest steps favours the customer.
            Prices lowest = steps.removeFirst().lowest();
            steps.set(0, new Earlier(steps.getFirst().until(), lowest));
        }
        return new PriceHistory(List.copyOf(steps), prices);
    }
}
