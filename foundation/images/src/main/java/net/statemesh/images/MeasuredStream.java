// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.util.function.LongConsumer;

/** Computes the length and digest of the bytes written to it. */
final class MeasuredStream extends FilterOutputStream {
    private final MessageDigest sha256 = Digest.sha256();
    private final LongConsumer progress;
    private long sizeBytes;

    MeasuredStream(OutputStream target) {
        this(target, bytes -> {});
    }

    /** Reports the size of each write to {@code progress}. */
    MeasuredStream(OutputStream target, LongConsumer progress) {
        super(target);
        this.progress = progress;
    }

    @Override
    public void write(int value) throws IOException {
        out.write(value);
        sha256.update((byte) value);
        sizeBytes++;
        progress.accept(1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        out.write(bytes, offset, length);
        sha256.update(bytes, offset, length);
        sizeBytes += length;
        progress.accept(length);
    }

    /** Call this only once. */
    Digest digest() {
        return Digest.finish(sha256);
    }

    long sizeBytes() {
        return sizeBytes;
    }
}
