// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http2.DefaultHttp2FrameReader;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2FrameListener;
import io.netty.handler.codec.http2.Http2FrameReader;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.util.collection.IntObjectHashMap;
import io.netty.util.collection.IntObjectMap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The server side of one HTTP/2 connection (RFC 9113). Netty only decodes frames and HPACK, because its full codec,
 * with a channel per stream, took a third of the router's time.
 *
 * <p>This class validates each frame against its stream's state, dispatches it to an {@link Http2Stream}, and owns the
 * connection's flow-control windows. Streams draw on the send window through {@link #take}, which grants nothing while
 * the socket is not writable. Blocked streams resume when a window grows or the socket drains. Request bytes return to
 * the receive window only once forwarded or discarded, which bounds buffering. A decoding error, a connection error or
 * a flood detected by {@link Http2Abuse} closes the connection with GOAWAY. A malformed request fails only its stream.
 *
 * <p>The connection, its streams and their exchanges are confined to one event loop.
 */
final class Http2Connection extends SweptHandler {
    private static final int WINDOW_BYTES = 2 * Http2Stream.WINDOW_BYTES;
    /** Larger headers close the connection. Smaller ones above {@code maxHeadBytes} get an error response. */
    private static final int MAX_HEADER_LIST_BYTES = 256 << 10;

    private static final ByteBuf PREFACE = Http2CodecUtil.connectionPrefaceBuf();
    private static final int SETTING_BYTES = 6;
    private static final int TYPE_AT = 3;

    private final RouterLoop loop;
    private final ClientConnection client;
    private final Http2Output output = new Http2Output(this);
    private final Http2Abuse abuse = new Http2Abuse();
    private final Http2StreamIds ids = new Http2StreamIds();
    private final IntObjectMap<Http2Stream> streams = new IntObjectHashMap<>();
    private final Http2FrameListener frames = new Frames();
    private final Http2FrameReader reader;
    private ByteBuf pending = Unpooled.EMPTY_BUFFER;
    private long sendWindow = Http2CodecUtil.DEFAULT_WINDOW_SIZE;
    private int streamSendWindow = Http2CodecUtil.DEFAULT_WINDOW_SIZE;
    private int receiveWindow = WINDOW_BYTES;
    private int uncreditedBytes;
    private int idleSinceTick;
    private int turn;
    private boolean hasPreface;
    private boolean hasBlocked;
    private boolean goingAway;
    private boolean isOver;

    Http2Connection(RouterLoop loop, ClientConnection client) {
        this.loop = loop;
        this.client = client;
        reader = new DefaultHttp2FrameReader(new DefaultHttp2HeadersDecoder(false, maxHeaderListBytes(loop)) {
            @Override
            protected Http2Headers newHeaders() {
                return loop.requestFields().emptied();
            }
        });
    }

    private static int maxHeaderListBytes(RouterLoop loop) {
        return Math.max(MAX_HEADER_LIST_BYTES, loop.limits().maxHeadBytes());
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        super.handlerAdded(added);
        idleSinceTick = loop.tick();
        loop.roster().add(this);
        output.frame(3 * SETTING_BYTES, Http2FrameTypes.SETTINGS, 0, 0)
                .writeShort(Http2CodecUtil.SETTINGS_MAX_CONCURRENT_STREAMS)
                .writeInt(loop.limits().maxStreams())
                .writeShort(Http2CodecUtil.SETTINGS_INITIAL_WINDOW_SIZE)
                .writeInt(Http2Stream.WINDOW_BYTES)
                .writeShort(Http2CodecUtil.SETTINGS_MAX_HEADER_LIST_SIZE)
                .writeInt(maxHeaderListBytes(loop));
        output.credit(0, WINDOW_BYTES - Http2CodecUtil.DEFAULT_WINDOW_SIZE);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf in = ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(ctx.alloc(), pending, (ByteBuf) message);
        pending = Unpooled.EMPTY_BUFFER;
        try {
            if (!isOver && (hasPreface || readPreface(in))) {
                reader.readFrame(ctx, in, frames);
            }
        } catch (Http2Exception e) {
            // Treat the decoder's stream errors as connection errors too (RFC 9113, 5.4.1), because the HPACK table may
            // be out of sync.
            fail(e.error());
        } finally {
            if (in.isReadable() && !isOver) {
                pending = in.refCnt() == 1 ? in.discardSomeReadBytes() : in;
            } else {
                in.release();
            }
        }
    }

    /** Consumes the client preface and checks that SETTINGS follows. Returns false if more bytes are needed. */
    private boolean readPreface(ByteBuf in) throws Http2Exception {
        int length = PREFACE.readableBytes();
        hasPreface = in.readableBytes() > length + TYPE_AT;
        require(
                ByteBufUtil.equals(in, in.readerIndex(), PREFACE, 0, Math.min(length, in.readableBytes()))
                        && (!hasPreface
                                || in.skipBytes(length).getByte(in.readerIndex() + TYPE_AT)
                                        == Http2FrameTypes.SETTINGS),
                Http2Error.PROTOCOL_ERROR);
        return hasPreface;
    }

    private void require(boolean holds, Http2Error error) throws Http2Exception {
        if (!holds || isOver) {
            throw new Http2Exception(error);
        }
    }

    Http2Output output() {
        return output;
    }

    /**
     * Reserves up to {@code wantedBytes} of the send window. After a result of 0, {@link #resume} flushes the stream
     * later.
     */
    int take(int wantedBytes) {
        int bytes = context().channel().isWritable() ? (int) Math.max(0, Math.min(wantedBytes, sendWindow)) : 0;
        sendWindow -= bytes;
        hasBlocked |= bytes == 0;
        return bytes;
    }

    /** Flushes the streams in rotating order, so that one large response does not starve the others. */
    private void resume() {
        if (hasBlocked && !streams.isEmpty()) {
            hasBlocked = false;
            List<Http2Stream> all = new ArrayList<>(streams.values());
            Collections.rotate(all, turn++);
            all.forEach(Http2Stream::responseFlush);
        }
    }

    /** Returns consumed request bytes to the receive window, batching WINDOW_UPDATE frames. */
    void credit(int bytes) {
        uncreditedBytes += bytes;
        if (uncreditedBytes >= WINDOW_BYTES / 4 && !isOver) {
            output.credit(0, uncreditedBytes);
            receiveWindow += uncreditedBytes;
            uncreditedBytes = 0;
        }
    }

    void reset(int id, Http2Error error) {
        if (isOver) {
            return;
        }
        ids.wasReset(id);
        output.reset(id, error);
        // Count resets that the client provokes like those it sends (CVE-2025-8671).
        boolean causedByClient = error != Http2Error.NO_ERROR && error != Http2Error.INTERNAL_ERROR;
        if (causedByClient && !abuse.mayReset(loop.tick())) {
            fail(Http2Error.ENHANCE_YOUR_CALM);
        }
    }

    void forget(Http2Stream stream) {
        streams.remove(stream.id);
        idleSinceTick = loop.tick();
    }

    private void fail(Http2Error error) {
        if (!isOver) {
            if (error == Http2Error.ENHANCE_YOUR_CALM) {
                loop.meter().clients().abused(client.ip());
            }
            output.goAway(ids.last(), error);
            end();
            output.flushNow();
            closeChannel();
        }
    }

    private void end() {
        isOver = true;
        List.copyOf(streams.values()).forEach(Http2Stream::close);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (ctx.channel().isWritable()) {
            abuse.clientReads();
            ctx.executor().execute(this::resume);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        loop.roster().remove(this);
        end();
        reader.close();
        pending.release();
        pending = Unpooled.EMPTY_BUFFER;
    }

    @Override
    void sweep(int tick) {
        if (streams.isEmpty() && tick - idleSinceTick >= loop.idleTimeoutSeconds(ids.last() > 0)) {
            fail(Http2Error.NO_ERROR);
        } else if (loop.isStopping() && !goingAway && !streams.isEmpty()) {
            goingAway = true;
            output.goAway(ids.last(), Http2Error.NO_ERROR);
        }
        for (Http2Stream stream : List.copyOf(streams.values())) {
            stream.sweep(tick);
            stream.sweepSending(tick);
        }
    }

    /** Handles each frame according to its stream's state (RFC 9113, 5.1). */
    private final class Frames extends Http2FrameAdapter {
        @Override
        public void onHeadersRead(
                ChannelHandlerContext ctx,
                int id,
                Http2Headers fields,
                int parent,
                short weight,
                boolean exclusive,
                int padding,
                boolean last)
                throws Http2Exception {
            onHeadersRead(ctx, id, fields, padding, last);
        }

        @Override
        public void onHeadersRead(ChannelHandlerContext ctx, int id, Http2Headers fields, int padding, boolean last)
                throws Http2Exception {
            require(!ids.wasSkipped(id), Http2Error.PROTOCOL_ERROR);
            Http2Stream known = streams.get(id);
            if (id > ids.last()) {
                ids.opened(id);
                open(id, (RequestFields) fields, last);
            } else if (known == null) {
                require(ids.isRecentlyReset(id), Http2Error.STREAM_CLOSED);
            } else {
                String lines = last ? ((RequestFields) fields).trailerLines() : null;
                if (known.hasClientEnded() || lines == null) {
                    known.reset(known.hasClientEnded() ? Http2Error.STREAM_CLOSED : Http2Error.PROTOCOL_ERROR);
                } else {
                    known.receivedTrailers(lines);
                }
            }
        }

        private void open(int id, RequestFields fields, boolean last) throws Http2Exception {
            expectReading();
            if (goingAway || streams.size() >= loop.limits().maxStreams()) {
                reset(id, Http2Error.REFUSED_STREAM);
                return;
            }
            Http2Stream stream = new Http2Stream(loop, client, Http2Connection.this, id, streamSendWindow, last);
            streams.put(id, stream);
            stream.begin(fields, last);
        }

        /**
         * Returns the stream, or null if it is closed. An ID that the client cannot have opened is a protocol error.
         */
        private @Nullable Http2Stream begun(int id) throws Http2Exception {
            require(id % 2 == 1 && id <= ids.last(), Http2Error.PROTOCOL_ERROR);
            return streams.get(id);
        }

        @Override
        public int onDataRead(ChannelHandlerContext ctx, int id, ByteBuf data, int padding, boolean last)
                throws Http2Exception {
            Http2Stream stream = begun(id);
            receiveWindow -= data.readableBytes() + padding;
            require(receiveWindow >= 0, Http2Error.FLOW_CONTROL_ERROR);
            require(abuse.maySend(data.isReadable() || last), Http2Error.ENHANCE_YOUR_CALM);
            credit(padding);
            if (stream != null && !stream.hasClientEnded()) {
                stream.received(data, padding, last);
                return 0;
            }
            credit(data.readableBytes());
            if (stream != null) {
                stream.reset(Http2Error.STREAM_CLOSED);
            } else if (!ids.isRecentlyReset(id)) {
                reset(id, Http2Error.STREAM_CLOSED);
            }
            return 0;
        }

        @Override
        public void onRstStreamRead(ChannelHandlerContext ctx, int id, long errorCode) throws Http2Exception {
            Http2Stream stream = begun(id);
            if (stream != null) {
                client.noteReset();
                stream.close();
                require(stream.isLingering() || abuse.mayReset(loop.tick()), Http2Error.ENHANCE_YOUR_CALM);
            }
        }

        @Override
        public void onWindowUpdateRead(ChannelHandlerContext ctx, int id, int bytes) throws Http2Exception {
            Http2Stream stream = id == 0 ? null : begun(id);
            if (id == 0) {
                sendWindow += bytes;
                require(sendWindow <= Integer.MAX_VALUE, Http2Error.FLOW_CONTROL_ERROR);
                resume();
            } else if (stream != null && stream.adjustSendWindow(bytes)) {
                stream.responseFlush();
            } else if (stream != null) {
                stream.reset(Http2Error.FLOW_CONTROL_ERROR);
            }
        }

        @Override
        public void onSettingsRead(ChannelHandlerContext ctx, Http2Settings settings) throws Http2Exception {
            expectReading();
            int window = Objects.requireNonNullElse(settings.initialWindowSize(), streamSendWindow);
            for (Http2Stream stream : streams.values()) {
                require(stream.adjustSendWindow(window - streamSendWindow), Http2Error.FLOW_CONTROL_ERROR);
            }
            streamSendWindow = window;
            output.frame(0, Http2FrameTypes.SETTINGS, Http2Flags.ACK, 0);
            resume();
        }

        @Override
        public void onPingRead(ChannelHandlerContext ctx, long data) throws Http2Exception {
            expectReading();
            output.frame(Long.BYTES, Http2FrameTypes.PING, Http2Flags.ACK, 0).writeLong(data);
        }

        /** Limits replies that bypass flow control, which would fill memory if the client never reads. */
        private void expectReading() throws Http2Exception {
            require(context().channel().isWritable() || abuse.mayLeaveUnread(), Http2Error.ENHANCE_YOUR_CALM);
        }

        @Override
        public void onPushPromiseRead(ChannelHandlerContext ctx, int id, int promised, Http2Headers fields, int padding)
                throws Http2Exception {
            throw new Http2Exception(Http2Error.PROTOCOL_ERROR);
        }
    }
}
