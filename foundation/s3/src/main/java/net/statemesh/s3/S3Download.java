// SPDX-License-Identifier: Apache-2.0
package net.statemesh.s3;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;

/** Reads an object in ranges. Like a file, it fills the buffer unless the object ends. */
final class S3Download implements ReadableByteChannel {
    private static final int RANGE_BYTES = 8 << 20;

    private final S3Folder folder;
    private final String name;
    private final long sizeBytes;
    private ByteBuffer range = ByteBuffer.allocate(0);
    private long offset;
    private boolean isOpen = true;

    S3Download(S3Folder folder, String name, long sizeBytes) {
        this.folder = folder;
        this.name = name;
        this.sizeBytes = sizeBytes;
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        int start = target.position();
        while (target.hasRemaining() && (range.hasRemaining() || fetch())) {
            int count = Math.min(target.remaining(), range.remaining());
            target.put(range.slice(range.position(), count));
            range.position(range.position() + count);
        }
        return target.position() == start && target.hasRemaining() ? -1 : target.position() - start;
    }

    private boolean fetch() throws IOException {
        int length = (int) Math.min(RANGE_BYTES, sizeBytes - offset);
        if (length == 0) {
            return false;
        }
        range = ByteBuffer.wrap(folder.get(name, offset, length, null)
                .filter(bytes -> bytes.length == length)
                .orElseThrow(() -> new IOException(name + " was deleted or changed while it was read")));
        offset += length;
        return true;
    }

    @Override
    public boolean isOpen() {
        return isOpen;
    }

    @Override
    public void close() {
        isOpen = false;
    }
}
