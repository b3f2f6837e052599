// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.simulator;

import java.util.ArrayDeque;
import java.util.Queue;

/** One direction of a TCP connection: in order, late, and held up for as long as the way is cut or the receiver stands still. */
final class Pipe {
    private static final int RETRANSMISSION_MILLIS = 300;

    private final VolumeWorld world;
    private final Machine from;
    private final Machine to;
    private final Queue<Runnable> underWay = new ArrayDeque<>();

    Pipe(VolumeWorld world, Machine from, Machine to) {
        this.world = world;
        this.from = from;
        this.to = to;
    }

    void send(Runnable arrival) {
        underWay.add(arrival);
        if (underWay.size() == 1) {
            carry();
        }
    }

    private void carry() {
        world.agenda.in(world.delayMillis(), this::arrive);
    }

    private void arrive() {
        if (to.isStalled || (from.host != to.host && !world.network.connected(from.host, to.host))) {
            world.agenda.in(world.random.nextInt(1, 2 * RETRANSMISSION_MILLIS), this::arrive);
            return;
        }
        Runnable arrival = underWay.remove();
        if (!underWay.isEmpty()) {
            carry();
        }
        arrival.run();
    }
}
