// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.head;

import java.util.Optional;
import java.util.function.Consumer;
import net.statemesh.block.catalog.Command;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.block.copy.Call;
import net.statemesh.block.copy.Reply;

/**
 * The clock, network and catalog of a primary. Callbacks run on the primary's thread, and never inside the call that
 * registered them.
 */
public interface Surroundings {
    String node();

    /** Returns monotonic time, including system suspend. */
    long nowMillis();

    /** Connects to the replica on a node. Calls arrive in order until the connection breaks or hangs. */
    Connection connect(String node, Consumer<Reply> replies, Runnable broken);

    /** Submits a command. The callback receives the new state, or empty if the volume is deleted. It may never run. */
    void decide(Command command, Consumer<Optional<VolumeState>> outcome);

    /**
     * Returns whether the snapshot may be taken: the file system has flushed, or the attempt has failed. It is called
     * on each tick until then.
     */
    default boolean isFlushedFor(int snapshot) {
        return true;
    }

    interface Connection {
        void send(Call call);

        /** Stops all callbacks. Calls already sent may still arrive. */
        void close();
    }
}
