// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.mount;

import java.io.IOException;
import net.statemesh.storage.head.AttachedVolume;

/**
 * The kernel's block device for a volume, always of the maximum volume size. It outlives the storage service: requests
 * wait for the next process. {@link #isConnected} and {@link #cut} may run on any thread at any time. They and
 * {@link #remove} tolerate a missing device.
 */
sealed interface Device permits FuseDevice, RelayedDevice, UblkDevice {
    @FunctionalInterface
    interface Use {
        void of(String device) throws IOException, InterruptedException;
    }

    /** Creates the device for a ready volume, and serves it until the result is closed. */
    AutoCloseable connect(AttachedVolume volume) throws IOException, InterruptedException;

    /** Serves a device that the previous process created. It may block until the volume is ready. */
    AutoCloseable resume(AttachedVolume volume) throws IOException, InterruptedException;

    /**
     * Calls {@code use} with the path of a block device that exposes the volume's first {@code sizeBytes}. The path may
     * be a temporary loop device. The kernel removes that device after the call or, if {@code use} has mounted it,
     * after it is unmounted.
     */
    void hold(long sizeBytes, Use use) throws IOException, InterruptedException;

    boolean isConnected() throws IOException;

    /** Fails all pending requests and prevents further writes. */
    void cut() throws IOException;

    void remove() throws IOException, InterruptedException;
}
