// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Headers;
import java.util.ArrayDeque;
import net.statemesh.ingress.http1.ResponseHead;
import org.jspecify.annotations.Nullable;

/**
 * One HTTP/2 stream with its flow control (RFC 9113, 5.2), confined to the connection's event loop.
 *
 * <p>Response data queues in {@code unsent} and is written as the stream and connection windows allow. While either is
 * exhausted, the stream is not writable, which pauses reading from the replica. Request data is forwarded immediately,
 * or collects in {@code unread} while reading is paused. A paused stream sends no WINDOW_UPDATE, so it buffers at most
 * {@link #WINDOW_BYTES}.
 *
 * <p>If the response completes before the request, the stream lingers and discards the upload, unless it is a gRPC
 * call, which is reset; see {@link #finish}.
 */
final class Http2Stream extends StreamFront {
    static final int WINDOW_BYTES = 256 << 10;
    /** How long the rest of an upload is read and discarded after its response is complete. */
    private static final int LINGER_SECONDS = 3;

    final int id;

    private final Http2Connection connection;
    private final ArrayDeque<ByteBuf> unsent = new ArrayDeque<>(2);
    private @Nullable Http2Headers lastFields;
    private int unsentBytes;
    private long sendWindow;
    private boolean ends;
    private boolean isBlocked;
    private int blockedSinceTick;
    private boolean isLingering;
    private boolean isClosed;

    /** Request data received while paused, merged into one buffer however small its frames were. */
    private @Nullable ByteBuf unread;

    private @Nullable String unreadEnd;
    private int uncreditedBytes;
    private boolean clientEnded;
    private boolean reading = true;

    Http2Stream(
            RouterLoop loop,
            ClientConnection client,
            Http2Connection connection,
            int id,
            int sendWindow,
            boolean clientEnded) {
        super(loop, client, "http/2");
        this.connection = connection;
        this.id = id;
        this.sendWindow = sendWindow;
        this.clientEnded = clientEnded;
    }

    boolean hasClientEnded() {
        return clientEnded;
    }

    /** Does not take ownership of the buffer. */
    void received(ByteBuf data, int paddingBytes, boolean last) {
        int bytes = data.readableBytes();
        uncreditedBytes += bytes + paddingBytes;
        clientEnded = last;
        if (uncreditedBytes > WINDOW_BYTES) {
            connection.credit(bytes);
            reset(Http2Error.FLOW_CONTROL_ERROR);
        } else if (isLingering) {
            connection.credit(bytes);
            credit();
            finish();
        } else if (reading && unread == null) {
            connection.credit(bytes);
            data(data.retainedSlice(), last);
            credit();
        } else {
            unread = (unread == null ? connection.context().alloc().directBuffer(bytes) : unread)
                    .writeBytes(data, data.readerIndex(), bytes);
            unreadEnd = last ? "" : null;
        }
    }

    void receivedTrailers(String lines) {
        clientEnded = true;
        if (isLingering) {
            close();
        } else if (unread == null) {
            trailers(lines);
        } else {
            unreadEnd = lines;
        }
    }

    @Override
    public void readRequest(boolean wanted) {
        boolean resumes = wanted && !reading;
        reading = wanted || isLingering;
        if (resumes) {
            // Defer this to avoid reentering the caller.
            loop.eventLoop().execute(this::resumeReading);
        }
    }

    private void resumeReading() {
        ByteBuf waiting = unread;
        if (reading && waiting != null) {
            unread = null;
            connection.credit(waiting.readableBytes());
            data(waiting, false);
            if (unreadEnd != null && !isClosed) {
                trailers(unreadEnd);
            }
        }
        credit();
    }

    private void credit() {
        if (reading && !clientEnded && !isClosed && uncreditedBytes >= WINDOW_BYTES / 2) {
            connection.output().credit(id, uncreditedBytes);
            uncreditedBytes = 0;
        }
    }

    @Override
    boolean isReading() {
        return reading;
    }

    @Override
    void sendHead(ResponseHead head, boolean last) {
        if (!isClosed) {
            connection.output().head(id, head, last, loop.fieldBlock());
            if (last) {
                finish();
            }
        }
    }

    @Override
    void sendFields(Http2Headers fields, boolean last) {
        if (last) {
            lastFields = fields;
            sendEnd();
        } else if (!isClosed) {
            connection.output().fields(id, fields, false);
        }
    }

    /** Holds back up to one frame until the next flush, so that the last DATA frame can carry END_STREAM. */
    @Override
    void sendData(ByteBuf data) {
        if (isClosed || !data.isReadable()) {
            data.release();
            return;
        }
        unsent.add(data);
        unsentBytes += data.readableBytes();
        if (unsentBytes > Http2Output.MAX_FRAME_BYTES) {
            responseFlush();
        }
    }

    @Override
    void sendEnd() {
        ends = true;
        responseFlush();
    }

    @Override
    public void responseFlush() {
        while (!unsent.isEmpty()) {
            ByteBuf data = unsent.element();
            int length = connection.take(
                    (int) Math.min(Math.min(sendWindow, data.readableBytes()), Http2Output.MAX_FRAME_BYTES));
            if (length == 0) {
                block();
                return;
            }
            sendWindow -= length;
            unsentBytes -= length;
            blockedSinceTick = loop.tick();
            boolean last = ends && lastFields == null && unsentBytes == 0;
            ByteBuf piece = data.retain();
            if (length == data.readableBytes()) {
                unsent.remove().release();
            }
            connection.output().data(id, piece, length, last);
            piece.release();
            if (last) {
                finish();
                return;
            }
        }
        drained();
    }

    private void block() {
        if (!isBlocked) {
            isBlocked = true;
            blockedSinceTick = loop.tick();
            writabilityChanged();
        }
    }

    private void drained() {
        if (ends && !isClosed && !isLingering) {
            if (lastFields == null) {
                connection.output().data(id, Unpooled.EMPTY_BUFFER, 0, true);
            } else {
                connection.output().fields(id, lastFields, true);
            }
            finish();
        } else if (isBlocked) {
            isBlocked = false;
            writabilityChanged();
        }
    }

    @Override
    public boolean isWritable() {
        return !isBlocked;
    }

    /** Adjusts the send window by a possibly negative amount. Returns false on overflow. */
    boolean adjustSendWindow(int bytes) {
        sendWindow += bytes;
        return sendWindow <= Integer.MAX_VALUE;
    }

    /** Times out lingering uploads and blocked responses whose exchange has already finished. */
    void sweepSending(int tick) {
        if (isLingering) {
            if (tick - blockedSinceTick >= LINGER_SECONDS) {
                reset(Http2Error.NO_ERROR);
            }
        } else if (isBlocked && ends && tick - blockedSinceTick >= loop.limits().responseIdleSeconds()) {
            reset(Http2Error.CANCEL);
        }
    }

    /**
     * The response is complete. RFC 9113, 8.1 allows stopping an unfinished upload with a reset right away, but some
     * versions of curl then discard the response. The upload gets a moment to end by itself.
     */
    private void finish() {
        if (clientEnded) {
            close();
        } else if (isCall()) {
            reset(Http2Error.NO_ERROR);
        } else if (!isLingering) {
            isLingering = true;
            blockedSinceTick = loop.tick();
            reading = true;
            dropUnread();
            credit();
        }
    }

    boolean isLingering() {
        return isLingering;
    }

    private void dropUnread() {
        if (unread != null) {
            connection.credit(unread.readableBytes());
            unread.release();
            unread = null;
        }
    }

    @Override
    void reset(Http2Error error) {
        if (!isClosed) {
            close();
            connection.reset(id, error);
        }
    }

    void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        connection.forget(this);
        while (!unsent.isEmpty()) {
            unsent.remove().release();
        }
        dropUnread();
        closed();
    }
}
