// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.image;

import java.io.IOException;
import net.statemesh.node.cri.CriChannel;

/** A temporary containerd with an empty cache, which reaches the same registries as the node's. Closing it deletes its data. */
public interface ScratchRuntime extends AutoCloseable {
    /** Starts a runtime, and returns when it is ready. */
    @FunctionalInterface
    interface Factory {
        ScratchRuntime start() throws IOException, InterruptedException;
    }

    CriChannel channel();

    long usedBytes();

    @Override
    void close();
}
