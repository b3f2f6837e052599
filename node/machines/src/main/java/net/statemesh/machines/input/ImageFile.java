// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machines.input;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import net.statemesh.machines.VmErrors;

/** Bounds-checked reads of an untrusted image. */
record ImageFile(FileChannel channel, long sizeBytes) {
    /** Returns a big-endian buffer. {@code what} names the range in the error if the file is too short. */
    ByteBuffer read(long offset, int length, String what) throws IOException {
        require(offset, length, what);
        ByteBuffer buffer = ByteBuffer.allocate(length);
        while (buffer.hasRemaining()) {
            if (channel.read(buffer, offset + buffer.position()) < 0) {
                throw new EOFException("the image changed while it was read");
            }
        }
        return buffer.flip();
    }

    void require(long offset, long length, String what) {
        if (offset < 0 || length < 0 || length > sizeBytes - offset) {
            throw VmErrors.of(
                    VmErrors.IMAGE,
                    "The image is truncated: it has " + sizeBytes + " bytes, but " + what + " ends at byte "
                            + Long.toUnsignedString(offset + length) + ".",
                    "download or copy the image again");
        }
    }
}
