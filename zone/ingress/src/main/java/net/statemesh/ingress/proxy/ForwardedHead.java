// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import java.nio.charset.StandardCharsets;
import net.statemesh.ingress.http1.Ascii;
import net.statemesh.ingress.http1.FieldName;
import net.statemesh.ingress.http1.MessageHead;
import net.statemesh.ingress.http1.RequestHead;
import net.statemesh.ingress.http1.ResponseHead;
import org.jspecify.annotations.Nullable;

/**
 * Writes request and response heads for forwarding. It drops hop-by-hop and spoofable headers and adds the router's
 * own. It adds no {@code Via}, which gateways rarely send and which makes some servers stop compressing.
 */
final class ForwardedHead {
    private static final byte[] HTTP_1_1 = Ascii.bytes(" HTTP/1.1\r\n");
    private static final byte[] HOST = Ascii.bytes("Host: ");
    private static final byte[] STATUS_LINE = Ascii.bytes("HTTP/1.1");
    private static final byte[] CRLF = Ascii.bytes("\r\n");
    private static final byte[] FORWARDED_PORT = Ascii.bytes("X-Forwarded-Port: ");
    private static final byte[] FORWARDED_HOST = Ascii.bytes("\r\nX-Forwarded-Host: ");
    private static final byte[] REQUEST_ID = Ascii.bytes("\r\nX-Request-Id: ");
    private static final byte[] END = Ascii.bytes("\r\n\r\n");
    private static final byte[] UPGRADE = Ascii.bytes("Connection: Upgrade\r\nUpgrade: websocket\r\n");
    private static final byte[] CHUNKED = Ascii.bytes("Transfer-Encoding: chunked\r\n");
    private static final byte[] CLOSE = Ascii.bytes("Connection: close\r\n");
    private static final byte[] KEEP_ALIVE = Ascii.bytes("Connection: keep-alive\r\n");
    private static final int ADDED_HEADER_BYTES = 192;

    private static final int REQUEST_ID_CHARS = 32;

    private ForwardedHead() {}

    /**
     * Builds the head for the replica. The request ID is always the last header value, which {@link RequestRecord}
     * relies on.
     */
    static ByteBuf request(RequestHead head, ClientConnection client, RequestIds ids, @Nullable RuledRequest ruled) {
        byte[] bytes = head.bytes();
        int length = head.lineStart(head.count()) - head.start();
        byte[] clientHeaders = client.headers();
        ByteBuf out = PooledByteBufAllocator.DEFAULT.directBuffer(
                length + clientHeaders.length + ADDED_HEADER_BYTES + head.authorityEnd() - head.hostStart());
        String target = ruled == null ? null : ruled.target(head);
        boolean rewritten = target != null || head.isWrittenAnew();
        if (rewritten) {
            writeRequestLine(head, target, ruled == null || !ruled.setsHost(), out);
        }
        copyFields(head, rewritten ? head.requestLineEnd() : head.start(), out, true, rewritten, ruled);
        if (ruled != null) {
            out.writeCharSequence(ruled.lines(), StandardCharsets.ISO_8859_1);
        }
        if (head.isUpgrade()) {
            out.writeBytes(UPGRADE);
        }
        out.writeBytes(clientHeaders).writeBytes(FORWARDED_PORT);
        int port = head.portStart();
        if (port < head.authorityEnd()) {
            out.writeBytes(bytes, port, head.authorityEnd() - port);
        } else {
            out.writeBytes(client.defaultPort());
        }
        out.writeBytes(FORWARDED_HOST);
        out.writeBytes(bytes, head.hostStart(), head.authorityEnd() - head.hostStart());
        out.writeBytes(REQUEST_ID);
        int id = head.requestIdField();
        if (id >= 0 && RequestIds.isSane(bytes, head.valueStart(id), head.valueEnd(id))) {
            out.writeBytes(bytes, head.valueStart(id), head.valueEnd(id) - head.valueStart(id));
        } else {
            ids.write(out);
        }
        return out.writeBytes(END);
    }

    private static void writeRequestLine(RequestHead head, @Nullable String target, boolean withHost, ByteBuf out) {
        out.writeBytes(head.bytes(), head.start(), head.methodEnd() + 1 - head.start());
        if (target == null) {
            head.writeTarget(out);
        } else {
            out.writeCharSequence(target, StandardCharsets.ISO_8859_1);
        }
        out.writeBytes(HTTP_1_1);
        if (withHost) {
            out.writeBytes(HOST)
                    .writeBytes(head.bytes(), head.hostStart(), head.authorityEnd() - head.hostStart())
                    .writeBytes(CRLF);
        }
    }

    static int requestIdLength(RequestHead head) {
        int id = head.requestIdField();
        return id >= 0 && RequestIds.isSane(head.bytes(), head.valueStart(id), head.valueEnd(id))
                ? head.valueEnd(id) - head.valueStart(id)
                : REQUEST_ID_CHARS;
    }

    /** How a response's chunked framing is handled. */
    enum Chunks {
        /** The framing is removed or absent. */
        NONE,
        KEPT,
        /** The router adds the framing. */
        MADE
    }

    /** The {@code Connection} header for the client. */
    enum Connection {
        UNSAID,
        CLOSE,
        KEEP_ALIVE,
        UPGRADE
    }

    /** Builds the head for the client, with {@code spareBytes} of spare capacity for the body. */
    static ByteBuf response(
            ResponseHead head, Chunks chunks, Connection connection, int spareBytes, ByteBufAllocator allocator) {
        int length = head.lineStart(head.count()) - head.start();
        ByteBuf out = allocator.directBuffer(length + ADDED_HEADER_BYTES + spareBytes);
        int from = head.start();
        if (head.isHttp10()) {
            out.writeBytes(STATUS_LINE);
            from += STATUS_LINE.length;
        }
        copyFields(head, from, out, chunks == Chunks.KEPT, false, null);
        if (chunks == Chunks.MADE) {
            out.writeBytes(CHUNKED);
        }
        switch (connection) {
            case UNSAID -> {}
            case CLOSE -> out.writeBytes(CLOSE);
            case KEEP_ALIVE -> out.writeBytes(KEEP_ALIVE);
            case UPGRADE -> out.writeBytes(UPGRADE);
        }
        return out.writeBytes(CRLF);
    }

    /** Copies from {@code from} to the last header line, in bulk between dropped lines. */
    private static void copyFields(
            MessageHead head,
            int from,
            ByteBuf out,
            boolean keepsChunks,
            boolean ownHost,
            @Nullable RuledRequest ruled) {
        byte[] bytes = head.bytes();
        boolean request = head instanceof RequestHead;
        int run = from;
        for (int field = 0; field < head.count(); field++) {
            FieldName name = head.name(field);
            boolean dropped = name.isHopByHop()
                    || (name == FieldName.OTHER && head.isNamedByConnection(field))
                    || (name == FieldName.TRANSFER_ENCODING && !keepsChunks)
                    || (name == FieldName.HOST && ownHost)
                    || (request && isForgery(name))
                    || (ruled != null && ruled.drops(head, field));
            if (dropped) {
                out.writeBytes(bytes, run, head.lineStart(field) - run);
                run = head.lineStart(field + 1);
            }
        }
        out.writeBytes(bytes, run, head.lineStart(head.count()) - run);
    }

    /** Whether the client's header is dropped. The router writes a sane request ID back itself. */
    private static boolean isForgery(FieldName name) {
        return name == FieldName.X_FORWARDED
                || name == FieldName.X_REQUEST_ID
                || name == FieldName.X_REAL_IP
                || name == FieldName.FORWARDED
                || name == FieldName.LOOK_ALIKE;
    }
}
