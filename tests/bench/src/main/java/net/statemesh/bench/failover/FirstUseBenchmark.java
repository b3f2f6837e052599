// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.failover;

import java.io.IOException;
import net.statemesh.bench.Benchmark;
import net.statemesh.bench.Figures;

/**
 * Measures the commands that create the first volume, bucket and file system of a new zone on upstream Kubernetes. They
 * run in that order, so only the volume waits for the storage services to start.
 */
public final class FirstUseBenchmark implements Benchmark {
    private static final int LISTINGS = 7;

    @Override
    public String name() {
        return "first-use";
    }

    @Override
    public void run(Figures out) throws IOException {
        try (PackagedZone zone = new PackagedZone(PackagedZone.onKubernetes())) {
            Product product = zone.product();
            double[] listings = new double[LISTINGS];
            for (int i = 0; i < LISTINGS; i++) {
                listings[i] = product.seconds("apps list");
            }
            out.rounds("apps-list", listings, "s");
            out.figure("first-volume", product.seconds("deploy hello --replicas 1 --volume data:/data:1Gi"), "s");
            out.figure("first-bucket", product.seconds("buckets create photos"), "s");
            out.figure("first-file-system", product.seconds("files create media"), "s");
            out.figure("later-volume", product.seconds("deploy hello --volume logs:/logs:1Gi"), "s");
        }
    }
}
