// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.nbd;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.stream.ChunkedInput;

/**
 * Copies a reply from the heap in chunks, as fast as the socket accepts them. Whole-reply buffers would make the pool
 * grow and shrink constantly.
 */
final class ChunkedReply implements ChunkedInput<ByteBuf> {
    /** The largest buffer that the pool caches per thread. */
    private static final int PIECE_BYTES = 32 << 10;

    private final byte[] bytes;
    private int sent;

    ChunkedReply(byte[] bytes) {
        this.bytes = bytes;
    }

    @Override
    public ByteBuf readChunk(ByteBufAllocator allocator) {
        int count = Math.min(PIECE_BYTES, bytes.length - sent);
        ByteBuf piece = allocator.ioBuffer(count).writeBytes(bytes, sent, count);
        sent += count;
        return piece;
    }

    @SuppressWarnings("deprecation") // Netty still requires this method
    @Override
    public ByteBuf readChunk(ChannelHandlerContext context) {
        return readChunk(context.alloc());
    }

    @Override
    public boolean isEndOfInput() {
        return sent == bytes.length;
    }

    @Override
    public long length() {
        return bytes.length;
    }

    @Override
    public long progress() {
        return sent;
    }

    @Override
    public void close() {}
}
