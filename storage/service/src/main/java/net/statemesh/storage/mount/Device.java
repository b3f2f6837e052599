// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.mount;

import java.io.IOException;
import net.statemesh.storage.head.AttachedVolume;

/** A volume as the kernel sees it, with the largest size that one can have. It outlives the storage service: requests wait for the next one. */
sealed interface Device permits FuseDevice, RelayedDevice, UblkDevice {
    /** What is done with a block device. */
    @FunctionalInterface
    interface Use {
        void of(String device) throws IOException, InterruptedException;
    }

    /** Makes it for a volume that is ready; this process serves it until the result is closed. */
    AutoCloseable connect(AttachedVolume volume) throws IOException, InterruptedException;

    /** The same for one that the process before has made, and a volume that need not be ready yet. */
    AutoCloseable resume(AttachedVolume volume) throws IOException, InterruptedException;

    /** Shows so many of its first bytes as a block device, for as long as anything uses that. */
    void hold(long sizeBytes, Use use) throws IOException, InterruptedException;

    boolean isConnected() throws IOException;

    /** Whatever waits gets an error, and nothing more is written. */
    void cut() throws IOException;

    void remove() throws IOException, InterruptedException;
}
