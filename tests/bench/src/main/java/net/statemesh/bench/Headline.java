// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench;

import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The benchmarks behind the README's figures. They keep all their rounds, and omit only loads and peers that the README does not cite. */
final class Headline {
    static final String NAME = "headline";

    /** The volumes come first, because their Netty settings apply only before another benchmark has used Netty. */
    static final List<String> BENCHMARKS =
            List.of("mounted-volumes", "router", "network", "chain", "failover", "failover-enrolled");

    /** These are defaults for system properties. A benchmark must read them when it runs, not when its class is loaded. */
    static final Map<String, String> SETTINGS =
            Map.of("statemesh.bench.volumes.without-ceph", "true", "statemesh.bench.router.loads", "tls");

    /** The settings leave 180 s of windows for the volumes, and 88 s for the router. */
    private static final Map<String, Integer> REDUCED_MINUTES = Map.of("mounted-volumes", 4, "router", 2);

    private Headline() {}

    static int minutes(String benchmark) {
        return REDUCED_MINUTES.getOrDefault(benchmark, Objects.requireNonNull(Estimates.MINUTES.get(benchmark)));
    }

    static int totalMinutes() {
        return BENCHMARKS.stream().mapToInt(Headline::minutes).sum();
    }
}
