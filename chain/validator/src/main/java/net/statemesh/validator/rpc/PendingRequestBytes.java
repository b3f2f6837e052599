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
 * Charges a connection's received bytes to a shared budget until all its requests have a response, and times out
 * partial requests. It is first in the pipeline, because a partial request also uses memory. All methods must be called
 * on the connection's event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write means that the client is gone.
final class PendingRequestBytes extends ChannelInboundHandlerAdapter {
    /** The time limit for completing a partial request. */
    static final int REQUEST_SECONDS = 60;

    private final Budget budget;
    private long taken;
    private boolean isWhole;
    private boolean isDropped;
    private boolean isWebSocket;
    private @Nullable Future<?> deadline;

    PendingRequestBytes(Budget budget) {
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

    /** Marks the request as too large. Its remaining bytes are not charged, but the deadline still applies. */
    void dropped() {
        isDropped = true;
        budget.give(taken);
        taken = 0;
    }

    /** Marks the request as complete, which cancels the deadline. */
    void whole() {
        isWhole = true;
        isDropped = false;
        if (deadline != null) {
            deadline.cancel(false);
            deadline = null;
        }
    }

    /** Releases the charged bytes. */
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

    /**
     * Closes the connection. Over HTTP it first sends an error, bypassing the codecs because the input may not be a
     * request.
     */
    static void refuse(ChannelHandlerContext connection, boolean isWebSocket, String status, String reason) {
        if (isWebSocket) {
            connection.close();
        } else {
            connection.writeAndFlush(plain(status, reason)).addListener(ChannelFutureListener.CLOSE);
        }
    }

    /** Builds a plain-text HTTP response with {@code connection: close}. */
    static ByteBuf plain(String status, String reason) {
        byte[] body = (reason + "\n").getBytes(StandardCharsets.UTF_8);
        String head = "HTTP/1.1 " + status + "\r\ncontent-type: text/plain; charset=utf-8\r\ncontent-length: "
                + body.length + "\r\nconnection: close\r\n\r\n";
        return Unpooled.wrappedBuffer(head.getBytes(StandardCharsets.US_ASCII), body);
    }
}
