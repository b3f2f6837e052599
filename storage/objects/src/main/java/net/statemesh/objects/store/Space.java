// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.store;

import java.io.IOException;
import java.nio.file.FileStore;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import net.statemesh.objects.protocol.S3Error;
import net.statemesh.objects.protocol.S3Exception;

/**
 * The free space of the volume. Writes reserve what they need, and leave a remainder with which the database can still
 * delete.
 */
public final class Space {
    static final long RESERVE_BYTES = 32 << 20;

    private static final long DEMAND_MEMORY_NANOS = TimeUnit.MINUTES.toNanos(5);
    private static final long POLL_MILLIS = 100;

    private final FileStore fileSystem;
    private final Duration maxWait;
    private long reservedBytes;
    private long wantedBytes;
    private long wantedAtNanos;

    Space(FileStore fileSystem, Duration maxWait) {
        this.fileSystem = fileSystem;
        this.maxWait = maxWait;
    }

    /** Waits for a while if the space is missing, so that the controller can grow the volume. */
    synchronized void reserve(long bytes) throws IOException {
        long deadline = System.nanoTime() + maxWait.toNanos();
        while (freeBytes() < bytes) {
            if (bytes >= wantedBytes()) {
                wantedBytes = bytes;
                wantedAtNanos = System.nanoTime();
            }
            if (System.nanoTime() - deadline >= 0) {
                throw full();
            }
            try {
                wait(POLL_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw full();
            }
        }
        reservedBytes += bytes;
        wantedBytes = bytes >= wantedBytes ? 0 : wantedBytes;
    }

    synchronized void release(long bytes) {
        reservedBytes -= bytes;
    }

    public long capacityBytes() throws IOException {
        return fileSystem.getTotalSpace();
    }

    public synchronized long freeBytes() throws IOException {
        return Math.max(0, fileSystem.getUsableSpace() - RESERVE_BYTES - reservedBytes);
    }

    /** The size of the largest recent write that lacked space and still would. */
    public synchronized long wantedBytes() throws IOException {
        if (System.nanoTime() - wantedAtNanos > DEMAND_MEMORY_NANOS || freeBytes() >= wantedBytes) {
            wantedBytes = 0;
        }
        return wantedBytes;
    }

    static S3Exception full() {
        return S3Error.INSUFFICIENT_STORAGE.with(
                "The volume of this server is full. Delete objects, or try again when it has grown.");
    }
}
