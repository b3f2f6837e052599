// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.cache;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Bounds how many transfers of one kind run at once, because each holds megabytes of memory. */
public final class TransferLimit {
    private static final Duration WAIT = Duration.ofSeconds(10);

    private final Semaphore permits;

    public TransferLimit(int maxConcurrent) {
        permits = new Semaphore(maxConcurrent, true);
    }

    /** Gives up after a while, so that {@link Transfers} can check its deadline before it tries again. */
    public <T> T run(Transfers.Transfer<T> transfer) throws IOException {
        try {
            if (!permits.tryAcquire(WAIT.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new IOException("earlier transfers have not finished");
            }
        } catch (InterruptedException _) {
            throw new InterruptedIOException();
        }
        try {
            return transfer.run();
        } finally {
            permits.release();
        }
    }
}
