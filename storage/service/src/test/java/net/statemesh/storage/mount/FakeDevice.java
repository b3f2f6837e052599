// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.mount;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/** A volume and its block device. Like the real ones, it outlives the service that uses it. */
final class FakeDevice implements VolumeDevice {
    /** The arguments of one attach call. */
    record Attach(String key, long attachment, boolean isResumed) {}

    final List<Attach> attaches = new CopyOnWriteArrayList<>();
    final AtomicInteger openAttachments = new AtomicInteger();
    final AtomicInteger resumes = new AtomicInteger();

    volatile byte[] firstBlock = new byte[4096];
    volatile long sizeBytes = 320L << 20;
    volatile String obstacle = "";
    volatile CountDownLatch ready = new CountDownLatch(0);
    volatile boolean isConnected;
    volatile boolean isTakenElsewhere;

    @Override
    public Attachment attach(String key, long attachment, boolean isResumed) {
        attaches.add(new Attach(key, attachment, isResumed));
        openAttachments.incrementAndGet();
        return new Attachment() {
            @Override
            public void awaitReady(Duration timeout) throws IOException, InterruptedException {
                ready.await();
                if (!obstacle.isEmpty()) {
                    throw new IOException(obstacle);
                }
            }

            @Override
            public AutoCloseable connect() {
                isConnected = true;
                return () -> {};
            }

            @Override
            public AutoCloseable resume() {
                resumes.incrementAndGet();
                return () -> {};
            }

            @Override
            public byte[] firstBlock() {
                return firstBlock;
            }

            @Override
            public long sizeBytes() {
                return sizeBytes;
            }

            @Override
            public boolean hasEnded() {
                return isTakenElsewhere;
            }

            @Override
            public void beforeSnapshots(Runnable flush) {}

            @Override
            public void close() {
                openAttachments.decrementAndGet();
            }
        };
    }

    @Override
    public Attachment takeOver(String key, long attachment) {
        obstacle = "";
        return attach(key, attachment, false);
    }

    @Override
    public void hold(long bytes, Device.Use use) throws IOException, InterruptedException {
        use.of("/dev/fake");
    }

    @Override
    public boolean isConnected() {
        return isConnected;
    }

    @Override
    public void cut() {
        isConnected = false;
    }

    @Override
    public void remove() {
        cut();
    }
}
