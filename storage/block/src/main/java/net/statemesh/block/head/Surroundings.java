// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.head;

import java.util.Optional;
import java.util.function.Consumer;
import net.statemesh.block.catalog.Command;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.block.copy.Call;
import net.statemesh.block.copy.Reply;

/** The world of a head. Whatever it is told comes in its own thread, and never from within the call that asked. */
public interface Surroundings {
    String node();

    /** Monotonic; it goes on while the machine sleeps. */
    long nowMillis();

    /** To the volume's copy on a node. Calls arrive in order, or the connection breaks, or it is silent for ever. */
    Connection connect(String node, Consumer<Reply> replies, Runnable broken);

    /** Tells the volume as it is after the command, or that it is no more; or nothing, when the catalog does not answer. */
    void decide(Command command, Consumer<Optional<VolumeState>> outcome);

    /** A way to a copy. */
    interface Connection {
        void send(Call call);

        /** What was sent may still arrive; nothing more is told of it. */
        void close();
    }
}
