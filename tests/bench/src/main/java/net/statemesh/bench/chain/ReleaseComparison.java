// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.chain;

import java.nio.file.Path;
import java.util.List;
import net.statemesh.bench.Figures;
import net.statemesh.validator.core.Protocol;

/** Runs the load of {@link ChainBenchmark} on a network of an earlier release and on one of this build. */
public final class ReleaseComparison {
    private record Side(String name, ChainNodes network, List<RpcClient> nodes, TokenLoad load) {
        void measure(String phase, int rate, int seconds) throws Exception {
            ChainBenchmark.measure(new Figures(System.out), name + "-" + phase, network, nodes, load, rate, seconds);
        }
    }

    private ReleaseComparison() {}

    /** The argument is the folder with the jars of the release. */
    public static void main(String[] args) throws Exception {
        TokenLoad releaseLoad = new TokenLoad(ChainBenchmark.HOLDERS);
        TokenLoad currentLoad = new TokenLoad(ChainBenchmark.HOLDERS);
        try (ChainNodes releaseNodes =
                        ChainBenchmark.network(NodeJvm.ofRelease(Path.of(args[0])), Protocol.V1, releaseLoad);
                ChainNodes currentNodes = ChainBenchmark.network(NodeJvm.plain(), Protocol.LATEST, currentLoad)) {
            Side release =
                    new Side("release", releaseNodes, ChainBenchmark.start(releaseNodes, releaseLoad), releaseLoad);
            Side current =
                    new Side("current", currentNodes, ChainBenchmark.start(currentNodes, currentLoad), currentLoad);
            release.measure("warmup", ChainBenchmark.MODERATE_RATE, ChainBenchmark.WARM_UP_SECONDS);
            current.measure("warmup", ChainBenchmark.MODERATE_RATE, ChainBenchmark.WARM_UP_SECONDS);
            // This order cancels a steady change in the machine's load.
            for (Side side : List.of(release, current, current, release)) {
                side.measure("full", ChainBenchmark.RATE, ChainBenchmark.SECONDS);
                side.measure("half", ChainBenchmark.MODERATE_RATE, ChainBenchmark.SECONDS / 2);
            }
        }
    }
}
