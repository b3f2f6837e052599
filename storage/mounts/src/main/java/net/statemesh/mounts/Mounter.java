// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mounts;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Starts and ends mounts, each of which is identified by its state folder. */
interface Mounter {
    /**
     * Returns once the kernel has the mount, which serves requests as soon as the pod has a network. A running one gets
     * the new keys.
     */
    void start(Path state, Path cache, Publication publication) throws IOException;

    boolean isRunning(Path state) throws IOException;

    /** Returns why a running mount cannot open its file system, if only its owner can correct that. */
    Optional<String> rejection(Path state) throws IOException;

    /** Ends a mount without using the network. It does nothing if there is none. */
    void abort(Path state) throws IOException;
}
