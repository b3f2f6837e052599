// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.nbd;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.stream.ChunkedInput;

/** Bytes that leave the heap only as fast as the socket takes them. Buffers for whole replies would make the pool grow and shrink all the time. */
final class Pieces implements ChunkedInput<ByteBuf> {
    /** The largest that the pool keeps at hand for a thread. */
    private static final int PIECE_BYTES = 32 << 10;

    private final byte[] bytes;
    private int sent;

    Pieces(byte[] bytes) {
        this.bytes = bytes;
    }

    @Override
    public ByteBuf readChunk(ByteBufAllocator allocator) {
        int count = Math.min(PIECE_BYTES, bytes.length - sent);
        ByteBuf piece = allocator.ioBuffer(count).writeBytes(bytes, sent, count);
        sent += count;
        return piece;
    }

    @SuppressWarnings("deprecation") // Netty still demands it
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
