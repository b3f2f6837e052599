// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.cache;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import net.statemesh.daemon.Backoff;
import net.statemesh.daemon.Retry;
import net.statemesh.files.model.Errno;
import net.statemesh.files.model.ErrnoException;
import net.statemesh.files.store.DamagedBlockException;
import net.statemesh.machine.NativeCryptography;
import net.statemesh.s3.S3Failure;

/**
 * Runs requests to the bucket on other threads, and repeats them after transient failures until a deadline. It does not
 * limit their number.
 */
public final class Transfers {
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(2));

    public interface Transfer<T> {
        T run() throws IOException;
    }

    private final ExecutorService threads = Executors.newCachedThreadPool(
            Thread.ofPlatform().name("files-transfer-", 0).daemon().factory());
    private final Duration timeout;
    private final AtomicLong totalBytes = new AtomicLong();

    public Transfers(Duration timeout) {
        this.timeout = timeout;
    }

    /**
     * Counts bytes that are about to be encrypted or decrypted, and switches to the native library when there have been
     * many. The JDK would use the CPU's instructions for AES-GCM only after thousands of blocks.
     */
    public void prepareCryptography(long sizeBytes) {
        NativeCryptography.prepareFor(totalBytes.addAndGet(sizeBytes));
    }

    public <T> CompletableFuture<T> start(Transfer<T> transfer) {
        long deadline = System.nanoTime() + timeout.toNanos();
        return CompletableFuture.supplyAsync(() -> repeat(transfer, deadline), threads);
    }

    /**
     * Fails with EIO after a timeout or a permanent error, and with ESTALE if the object is gone, changed or damaged.
     */
    public <T> T await(Future<T> transfer) {
        try {
            return transfer.get(timeout.plus(BACKOFF.longest()).toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof ErrnoException known ? known : new IllegalStateException(e.getCause());
        } catch (InterruptedException | TimeoutException _) {
            throw Errno.EIO.because("the bucket did not respond within " + timeout.toSeconds() + " s");
        }
    }

    private static <T> T repeat(Transfer<T> transfer, long deadline) {
        try {
            return new Retry(
                            Integer.MAX_VALUE, BACKOFF::after, e -> isTransient(e) && System.nanoTime() - deadline <= 0)
                    .call(transfer::run);
        } catch (IOException e) {
            throw (e instanceof DamagedBlockException ? Errno.ESTALE : Errno.EIO)
                    .because(String.valueOf(e.getMessage()));
        }
    }

    private static boolean isTransient(Exception e) {
        return e instanceof S3Failure failure
                ? failure.isTransient()
                : e instanceof IOException && !(e instanceof DamagedBlockException);
    }
}
