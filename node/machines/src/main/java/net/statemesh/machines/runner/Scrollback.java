// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machines.runner;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** The latest output of the serial port. A slow reader loses output and never blocks the guest. */
final class Scrollback extends OutputStream {
    static final int MAX_BYTES = 256 << 10;

    private final byte[] ring = new byte[MAX_BYTES];
    private final CountDownLatch closed = new CountDownLatch(1);
    private long writtenBytes;

    @Override
    public synchronized void write(int value) {
        ring[(int) (writtenBytes++ % MAX_BYTES)] = (byte) value;
        notifyAll();
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        for (int i = 0; i < length; i++) {
            write(bytes[offset + i]);
        }
    }

    /** Copies what is left of the output after a position, and returns the next position. */
    long copyTo(OutputStream out, long position) throws IOException {
        byte[] bytes;
        long end;
        synchronized (this) {
            end = writtenBytes;
            bytes = new byte[(int) Math.min(MAX_BYTES, end - position)];
            for (int i = 0; i < bytes.length; i++) {
                bytes[i] = ring[(int) ((end - bytes.length + i) % MAX_BYTES)];
            }
        }
        out.write(bytes);
        return end;
    }

    @Override
    public void close() {
        closed.countDown();
    }

    /** Waits until the last output of a QEMU that has exited has arrived. */
    void awaitClose(Duration limit) throws InterruptedException {
        var _ = closed.await(limit.toMillis(), TimeUnit.MILLISECONDS);
    }

    synchronized void awaitOutputAfter(long position) throws InterruptedException {
        while (writtenBytes == position) {
            wait();
        }
    }
}
