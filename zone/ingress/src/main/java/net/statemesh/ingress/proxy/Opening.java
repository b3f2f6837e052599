// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.net.ProtocolException;

/**
 * Inspects the first bytes of a connection, then removes itself and passes the unconsumed bytes on. Confined to the
 * connection's event loop. Subclasses add the next handler before {@link #handOver}.
 */
abstract class Opening extends SweptHandler {
    final RouterLoop loop;

    private ByteBuf pending = Unpooled.EMPTY_BUFFER;
    private boolean isOver;
    private int sinceTick;

    Opening(RouterLoop loop) {
        this.loop = loop;
    }

    /** Inspects all unconsumed input, and calls {@link #handOver} or {@link #refuse} once it has enough. */
    abstract void read(ByteBuf in) throws ProtocolException;

    @Override
    public final void handlerAdded(ChannelHandlerContext added) {
        super.handlerAdded(added);
        sinceTick = loop.tick();
        loop.roster().add(this);
    }

    @Override
    public final void channelRead(ChannelHandlerContext ctx, Object message) throws ProtocolException {
        pending = ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(ctx.alloc(), pending, (ByteBuf) message);
        if (isOver) {
            closeChannel();
        } else {
            read(pending);
        }
    }

    final void handOver() {
        ByteBuf rest = pending.retain();
        ChannelHandlerContext ctx = context();
        ctx.pipeline().remove(this);
        if (rest.isReadable()) {
            // This may run long after the read, and the TLS handler flushes only on channelReadComplete.
            ctx.fireChannelRead(rest).fireChannelReadComplete();
        } else {
            rest.release();
        }
    }

    final void refuse(ByteBuf reply) {
        isOver = true;
        context().writeAndFlush(reply).addListener(ChannelFutureListener.CLOSE);
    }

    @Override
    public final void handlerRemoved(ChannelHandlerContext removed) {
        loop.roster().remove(this);
        pending.release();
        pending = Unpooled.EMPTY_BUFFER;
    }

    @Override
    final void sweep(int tick) {
        if (tick - sinceTick >= loop.limits().handshakeSeconds()) {
            closeChannel();
        }
    }
}
