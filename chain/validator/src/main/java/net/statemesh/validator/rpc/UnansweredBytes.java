// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Counts what a connection has sent and has no answer to, whatever it is: half of a request takes memory like a whole one. First in line; its
 * methods are for the connection's own thread.
 */
@SuppressWarnings("FutureReturnValueIgnored") // what fails to be written has nobody to read it
final class UnansweredBytes extends ChannelInboundHandlerAdapter {
    /** Who sends half a request has this long for the other half. */
    static final int REQUEST_SECONDS = 60;

    private final Budget budget;
    private long taken;
    private boolean isWhole;
    private boolean isDropped;
    private boolean isWebSocket;
    private @Nullable Future<?> deadline;

    UnansweredBytes(Budget budget) {
        this.budget = budget;
    }

    @Override
    public void channelRead(ChannelHandlerContext connection, Object message) throws Exception {
        if (message instanceof ByteBuf bytes && !isDropped) {
            int count = bytes.readableBytes();
            if (!budget.take(count)) {
                bytes.release();
                refuse(
                        connection,
                        isWebSocket,
                        "503 Service Unavailable",
                        "too many large requests at once: together they may have " + budget.most
                                + " bytes; try again in a moment");
                return;
            }
            taken += count;
        }
        super.channelRead(connection, message);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext connection) throws Exception {
        if ((taken > 0 || isDropped) && !isWhole && deadline == null) {
            deadline = connection
                    .executor()
                    .schedule(
                            () -> refuse(
                                    connection,
                                    isWebSocket,
                                    "408 Request Timeout",
                                    "a request must be received within " + REQUEST_SECONDS + " s"),
                            REQUEST_SECONDS,
                            TimeUnit.SECONDS);
        }
        super.channelReadComplete(connection);
    }

    /** The request is too large: what still comes of it takes no memory, but has to end as well. */
    void dropped() {
        isDropped = true;
        budget.give(taken);
        taken = 0;
    }

    /** The request is there: the time that the answer takes is ours. */
    void whole() {
        isWhole = true;
        isDropped = false;
        if (deadline != null) {
            deadline.cancel(false);
            deadline = null;
        }
    }

    /** The request has its answer. */
    void answered() {
        whole();
        isWhole = false;
        budget.give(taken);
        taken = 0;
    }

    void upgraded() {
        isWebSocket = true;
    }

    @Override
    public void channelInactive(ChannelHandlerContext connection) throws Exception {
        answered();
        super.channelInactive(connection);
    }

    /** Says why and closes; past the codecs, as the request may be none. */
    static void refuse(ChannelHandlerContext connection, boolean isWebSocket, String status, String reason) {
        if (isWebSocket) {
            connection.close();
        } else {
            connection.writeAndFlush(plain(status, reason)).addListener(ChannelFutureListener.CLOSE);
        }
    }

    /** An answer in HTTP after which nothing comes. */
    static ByteBuf plain(String status, String reason) {
        byte[] body = (reason + "\n").getBytes(StandardCharsets.UTF_8);
        String head = "HTTP/1.1 " + status + "\r\ncontent-type: text/plain; charset=utf-8\r\ncontent-length: "
                + body.length + "\r\nconnection: close\r\n\r\n";
        return Unpooled.wrappedBuffer(head.getBytes(StandardCharsets.US_ASCII), body);
    }
}
