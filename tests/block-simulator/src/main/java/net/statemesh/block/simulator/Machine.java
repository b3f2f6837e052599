// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.simulator;

import net.statemesh.simulator.LocalClock;

/** A node: what outlives its process. */
final class Machine {
    final int host;
    final String name;
    final FaultyDisk disk;
    final LocalClock clock;

    boolean isStalled;
    int syncMillis = 1;
    long reportedAtMillis;

    private final VolumeWorld world;
    private NodeProcess process;

    Machine(VolumeWorld world, FaultyDisk disk) {
        this.world = world;
        this.disk = disk;
        host = world.network.join();
        name = "node-" + host;
        clock = new LocalClock(world.random.nextInt(), world.random.nextInt(-10_000, 10_000));
        process = new NodeProcess(world, this);
    }

    NodeProcess process() {
        return process;
    }

    /** The process, or the whole machine; it is back after that time. */
    void kill(boolean cutsPower, long awayMillis) {
        process.end();
        if (cutsPower) {
            disk.cutPower();
        }
        world.agenda.in(awayMillis, () -> {
            if (process.hasEnded()) {
                process = new NodeProcess(world, this);
            }
        });
    }
}
