// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.mount;

import java.io.IOException;
import java.time.Duration;

/**
 * The layers below the file system of one volume: the attachment to its replicas, and the block device that exposes
 * them to the kernel. {@link #isConnected} and {@link #cut} may run on any thread at any time. They and {@link #remove}
 * tolerate a missing device.
 */
interface VolumeDevice {
    /** One use of the volume on this node. Closing it leaves the block device in place for the next process. */
    interface Attachment extends AutoCloseable {
        /**
         * Waits until the volume serves requests. The IOException says why it does not. It must precede
         * {@link #connect}, {@link #firstBlock} and {@link #sizeBytes}.
         */
        void awaitReady(Duration timeout) throws IOException, InterruptedException;

        /** Creates the block device, and serves it until the result is closed. */
        AutoCloseable connect() throws IOException, InterruptedException;

        /** Serves the block device that an earlier process created. */
        AutoCloseable resume() throws IOException, InterruptedException;

        byte[] firstBlock() throws IOException, InterruptedException;

        long sizeBytes();

        /** See {@link net.statemesh.storage.head.AttachedVolume#hasEnded}. */
        boolean hasEnded();

        void beforeSnapshots(Runnable flush);

        @Override
        void close();
    }

    /**
     * Returns at once, or throws IllegalArgumentException for a malformed key. {@link net.statemesh.storage.head.Claim}
     * describes the last two parameters.
     */
    Attachment attach(String key, long attachment, boolean isResumed);

    /** Like {@link #attach}, but fences another node that is using the volume. */
    Attachment takeOver(String key, long attachment);

    /** Exposes the first {@code sizeBytes} of the volume as a block device for as long as anything uses it. */
    void hold(long sizeBytes, Device.Use use) throws IOException, InterruptedException;

    boolean isConnected() throws IOException;

    /** Fails all pending and future requests. */
    void cut() throws IOException;

    void remove() throws IOException, InterruptedException;
}
