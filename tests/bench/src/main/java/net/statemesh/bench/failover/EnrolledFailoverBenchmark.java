// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.failover;

import java.util.stream.Stream;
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
        Stream<String> binaries =
                Stream.ofNullable(System.getProperty("statemesh.binaries")).map(folder -> "--binaries=" + folder);
        String[] options =
                Stream.concat(Stream.of("--engine=kubernetes"), binaries).toArray(String[]::new);
        new Losses(name(), () -> new PackagedZone(options)).run(out);
    }
}
