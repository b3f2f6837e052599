// SPDX-License-Identifier: Apache-2.0
package net.statemesh.sim;

import net.statemesh.block.simulator.VolumeWorld;
import net.statemesh.simulator.Simulation;
import net.statemesh.simulator.Simulation.Outcome;

/** A volume whose machines die, stall and lose their links, and whose disks tear, fill, fail and rot. */
public final class BlockSimulation implements Simulation {
    private static final int DEFAULT_SEEDS = 1_000;

    @Override
    public String name() {
        return "block";
    }

    @Override
    public int defaultSeeds() {
        return DEFAULT_SEEDS;
    }

    @Override
    public Outcome run(long seed) {
        return VolumeWorld.run(seed);
    }
}
