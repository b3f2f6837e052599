// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.function.Consumer;
import net.statemesh.ingress.http1.Ascii;

/** Writes chunked transfer encoding (RFC 9112, 7.1). */
final class Chunk {
    private static final byte[] CRLF = Ascii.bytes("\r\n");
    private static final byte[] LAST = Ascii.bytes("0\r\n\r\n");

    private Chunk() {}

    /** Emits one chunk and takes ownership of the data. Empty data is skipped, because it would terminate the body. */
    static void write(ByteBuf data, ByteBufAllocator allocator, Consumer<ByteBuf> out) {
        if (data.isReadable()) {
            out.accept(ByteBufUtil.writeAscii(allocator, Integer.toHexString(data.readableBytes()) + "\r\n"));
            out.accept(data);
            out.accept(Unpooled.wrappedBuffer(CRLF));
        } else {
            data.release();
        }
    }

    static ByteBuf last() {
        return Unpooled.wrappedBuffer(LAST);
    }
}
