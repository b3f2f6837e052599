// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.nbd;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.CorruptedFrameException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.block.store.Geometry;
import net.statemesh.storage.head.AttachedVolume;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the NBD requests of one connection on the volume's event loop. It checks alignment and ranges, which the
 * volume does not. Every write is durable before its reply, so a flush does nothing.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a write that fails closes the connection
final class Transmission extends ByteToMessageDecoder {
    /** The size that the protocol expects every server to accept. */
    static final int MAX_PAYLOAD_BYTES = 32 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(Transmission.class);
    private static final int REQUEST_MAGIC = 0x25609513;
    private static final int REPLY_MAGIC = 0x67446698;
    private static final int HEADER_BYTES = 28;
    private static final int FLAGS_AT = 4;
    private static final int TYPE_AT = 6;
    private static final int LENGTH_AT = 24;

    private static final int READ = 0;
    private static final int WRITE = 1;
    private static final int DISCONNECT = 2;
    private static final int FLUSH = 3;
    private static final int TRIM = 4;
    private static final int WRITE_ZEROES = 6;

    private static final int FORCE_UNIT_ACCESS = 1;
    private static final int NO_HOLE = 2;
    private static final int EIO = 5;
    private static final int EINVAL = 22;
    private static final int ENOSPC = 28;

    /** Further requests wait. Each request counts as at least 1/128 of this. */
    private static final int MAX_IN_FLIGHT_BYTES = 8 << 20;

    private static final byte[] NOTHING = {};

    private record Header(int flags, int type, long cookie, long offset, long length) {
        long weight() {
            return Math.max(type <= WRITE ? length : 0, MAX_IN_FLIGHT_BYTES / 128);
        }
    }

    private final AttachedVolume volume;
    private final long exportBytes;
    private final boolean isSparse;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private long inFlightBytes;
    private boolean isDisconnecting;
    private boolean hasComplained;

    Transmission(AttachedVolume volume, long exportBytes) {
        this.volume = volume;
        this.exportBytes = exportBytes;
        isSparse = exportBytes == VolumeState.MAX_BYTES;
        setCumulator(COMPOSITE_CUMULATOR);
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (in.readableBytes() < HEADER_BYTES) {
            return;
        }
        int at = in.readerIndex();
        long payloadBytes = in.getShort(at + TYPE_AT) == WRITE ? in.getUnsignedInt(at + LENGTH_AT) : 0;
        if (in.getInt(at) != REQUEST_MAGIC || payloadBytes > MAX_PAYLOAD_BYTES) {
            throw new CorruptedFrameException("the NBD request is invalid or exceeds " + MAX_PAYLOAD_BYTES + " bytes");
        }
        if (in.readableBytes() >= HEADER_BYTES + payloadBytes) {
            Header header = new Header(
                    in.skipBytes(FLAGS_AT).readUnsignedShort(),
                    in.readUnsignedShort(),
                    in.readLong(),
                    in.readLong(),
                    in.readUnsignedInt());
            byte[] payload = new byte[(int) payloadBytes];
            in.readBytes(payload);
            waiting.add(() -> begin(context, header, payload));
            proceed(context);
        }
    }

    /** The inherited method would keep reading despite backpressure. */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        discardSomeReadBytes();
    }

    /** Starts no request of a disconnected client, which may have written newer data over its next connection. */
    private void proceed(ChannelHandlerContext context) {
        while (inFlightBytes < MAX_IN_FLIGHT_BYTES
                && !waiting.isEmpty()
                && context.channel().isActive()) {
            waiting.remove().run();
        }
        context.channel().config().setAutoRead(waiting.isEmpty());
        if (isDisconnecting && inFlightBytes == 0) {
            context.close();
        }
    }

    private void begin(ChannelHandlerContext context, Header header, byte[] payload) {
        if (header.type == DISCONNECT) {
            isDisconnecting = true;
            return;
        }
        inFlightBytes += header.weight();
        int refusal = refusal(header);
        if (refusal != 0 || header.type == FLUSH || header.length == 0) {
            reply(context, header, refusal, NOTHING);
            return;
        }
        CompletableFuture<?> result = switch (header.type) {
            case READ -> volume.read(header.offset, (int) header.length);
            case WRITE -> volume.write(header.offset, payload);
            case TRIM -> volume.trim(header.offset, header.length);
            default ->
                mustAllocate(header)
                        ? writeZeroes(context, header.offset, header.length)
                        : volume.zero(header.offset, header.length);
        };
        result.whenComplete((value, failure) -> {
            if (failure != null) {
                complain(failure);
            }
            reply(context, header, failure == null ? 0 : EIO, value instanceof byte[] read ? read : NOTHING);
        });
    }

    /**
     * NO_HOLE protects later writes from ENOSPC. The export for mounts stays sparse: placement has reserved the
     * volume's full size, and mkfs.xfs would otherwise write its whole log to every replica of a new volume.
     */
    private boolean mustAllocate(Header header) {
        return (header.flags & NO_HOLE) != 0 && !isSparse;
    }

    /**
     * Writes one extent at a time, and stops for a client that is gone: it may have written newer data over its next
     * connection.
     */
    private CompletableFuture<?> writeZeroes(ChannelHandlerContext context, long offset, long length) {
        if (!context.channel().isActive()) {
            return CompletableFuture.failedFuture(new IOException("the client has disconnected"));
        }
        int extentBytes = Geometry.STANDARD.extentBytes();
        int part = (int) Math.min(length, extentBytes - offset % extentBytes);
        CompletableFuture<?> first = volume.write(offset, new byte[part]);
        return part == length ? first : first.thenCompose(_ -> writeZeroes(context, offset + part, length - part));
    }

    private int refusal(Header header) {
        int knownFlags = header.type == WRITE_ZEROES ? FORCE_UNIT_ACCESS | NO_HOLE : FORCE_UNIT_ACCESS;
        boolean isKnown = header.type <= TRIM || header.type == WRITE_ZEROES;
        boolean isAligned = (header.offset | header.length) % Geometry.STANDARD.blockBytes() == 0;
        if (!isKnown || !isAligned || header.offset < 0 || (header.flags & ~knownFlags) != 0) {
            return EINVAL;
        }
        if (header.type == READ) {
            return header.length > MAX_PAYLOAD_BYTES || header.offset > exportBytes - header.length ? EINVAL : 0;
        }
        if (header.offset <= volume.sizeBytes() - header.length) {
            return 0;
        }
        return header.type == WRITE || header.type == WRITE_ZEROES ? ENOSPC : EINVAL;
    }

    private void reply(ChannelHandlerContext context, Header header, int error, byte[] data) {
        Object last = context.alloc()
                .ioBuffer(HEADER_BYTES)
                .writeInt(REPLY_MAGIC)
                .writeInt(error)
                .writeLong(header.cookie);
        if (data.length > 0) {
            context.write(last);
            last = new ChunkedReply(data);
        }
        context.writeAndFlush(last).addListener(_ -> {
            inFlightBytes -= header.weight();
            proceed(context);
        });
    }

    private void complain(Throwable failure) {
        if (!hasComplained) {
            hasComplained = true;
            LOG.warn("event=nbd-failed cause=\"{}\"", failure.getMessage());
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        complain(cause);
        context.close();
    }
}
