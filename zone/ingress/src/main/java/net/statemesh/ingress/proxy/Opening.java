// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.net.ProtocolException;

/** Reads what a connection begins with, and then makes room for whoever goes on with the bytes. */
abstract class Opening extends Swept {
    final RouterLoop loop;

    private ByteBuf pending = Unpooled.EMPTY_BUFFER;
    private boolean isOver;
    private int sinceTick;

    Opening(RouterLoop loop) {
        this.loop = loop;
    }

    /** Looks at all that has come and was not taken; calls {@link #handOver} or {@link #refuse} when it knows enough. */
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

    /** To the handlers that were added behind this one. */
    final void handOver() {
        ByteBuf rest = pending.retain();
        ChannelHandlerContext ctx = context();
        ctx.pipeline().remove(this);
        if (rest.isReadable()) {
            // this may be long after the read, and TLS sends its answer when one is complete
            ctx.fireChannelRead(rest).fireChannelReadComplete();
        } else {
            rest.release();
        }
    }

    final void refuse(ByteBuf lastWords) {
        isOver = true;
        context().writeAndFlush(lastWords).addListener(ChannelFutureListener.CLOSE);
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
