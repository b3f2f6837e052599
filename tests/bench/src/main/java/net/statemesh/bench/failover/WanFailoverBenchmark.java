// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.failover;

import net.statemesh.bench.Benchmark;
import net.statemesh.bench.Figures;

/** Measures power losses of enrolled nodes that reach each other over a simulated WAN. */
public final class WanFailoverBenchmark implements Benchmark {
    @Override
    public String name() {
        return "failover-wan";
    }

    @Override
    public void run(Figures out) throws Exception {
        new Losses(name(), WanZone::new).run(out);
    }
}
