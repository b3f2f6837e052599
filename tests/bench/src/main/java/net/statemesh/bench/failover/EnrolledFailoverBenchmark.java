// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.failover;

import net.statemesh.bench.Benchmark;
import net.statemesh.bench.Figures;

/** Measures power losses of enrolled nodes, on upstream Kubernetes and the mesh. The property {@code statemesh.binaries} replaces the downloads. */
public final class EnrolledFailoverBenchmark implements Benchmark {
    @Override
    public String name() {
        return "failover-enrolled";
    }

    @Override
    public void run(Figures out) throws Exception {
        new Losses(name(), () -> new PackagedZone(PackagedZone.onKubernetes())).run(out);
    }
}
