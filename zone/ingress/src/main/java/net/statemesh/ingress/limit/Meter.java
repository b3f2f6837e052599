// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.limit;

import java.time.InstantSource;

/** The rate limiters and counters that all event loops share. */
public record Meter(Buckets buckets, ClientRates clients, Refusals refusals, ApplicationUsage usage) {
    public Meter(Buckets buckets, ClientRates clients, Refusals refusals) {
        this(buckets, clients, refusals, new ApplicationUsage());
    }

    public static Meter of(InstantSource clock, long seed) {
        Buckets buckets = new Buckets(clock, seed);
        return new Meter(buckets, new ClientRates(buckets), new Refusals());
    }
}
