// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.api.ZoneSettings;
import net.statemesh.ingress.http1.Fields;
import net.statemesh.ingress.http1.Refusal;
import net.statemesh.ingress.http1.RequestHead;
import org.jspecify.annotations.Nullable;

/**
 * Redirects plain HTTP to HTTPS with 308, which preserves the method and body (RFC 9110, 15.4.9), and serves ACME
 * challenges. A host without a route gets 404. Each connection serves one request.
 */
final class RedirectFront extends SweptHandler {
    private static final int DEFAULT_HTTPS_PORT = 443;

    /**
     * HTTP-01 (RFC 8555, 8.3). The response is the token and the account thumbprint, so any router can serve it without
     * knowing the order.
     */
    private static final Pattern CHALLENGE = Pattern.compile("/\\.well-known/acme-challenge/([-\\w]{22,128})");

    private final RouterLoop loop;
    private final UnaryOperator<String> thumbprints;
    private @Nullable ByteBuf pending;
    private int scannedBytes;
    private int sinceTick;
    private boolean answered;

    RedirectFront(RouterLoop loop, UnaryOperator<String> thumbprints) {
        this.thumbprints = thumbprints;
        this.loop = loop;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        super.handlerAdded(added);
        sinceTick = loop.tick();
        loop.roster().add(this);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf in = (ByteBuf) message;
        if (answered) {
            in.release();
            return;
        }
        pending = pending == null ? in : ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(ctx.alloc(), pending, in);
        byte[] scratch = loop.scratch();
        int length = Math.min(pending.readableBytes(), scratch.length);
        // Avoid a parse per byte for slow clients.
        if (scannedBytes > 0 && length < scratch.length && !HeadEnd.isWithin(pending, scannedBytes, length)) {
            scannedBytes = length;
            return;
        }
        scannedBytes = length;
        pending.getBytes(pending.readerIndex(), scratch, 0, length);
        RequestHead head = loop.requestHead();
        int end = head.parse(scratch, 0, length);
        if (end > 0) {
            Matcher challenge = CHALLENGE.matcher(head.text(head.pathStart(), head.pathEnd()));
            String thumbprint = thumbprints.apply(
                    head.text(head.hostStart(), head.hostEnd()).toLowerCase(Locale.ROOT));
            if (challenge.matches() && !thumbprint.isEmpty()) {
                answer(ctx, "HTTP/1.1 200 OK", "Content-Type: text/plain\r\n", challenge.group(1) + "." + thumbprint);
            } else if (loop.routes().table().find(scratch, head.hostStart(), head.hostEnd()) == null) {
                Failure unknown = Failure.NO_SUCH_HOST;
                String body = head.is("HEAD") ? "" : unknown.code() + " " + unknown.sentence() + "\n";
                answer(ctx, "HTTP/1.1 404 Not Found", "Content-Type: text/plain\r\n", body);
            } else {
                redirect(ctx, head);
            }
        } else if (end == Fields.REFUSED || length == scratch.length) {
            Refusal why = end == Fields.REFUSED ? head.refusal() : Refusal.HEAD_TOO_LARGE;
            String allow = why == Refusal.METHOD_NOT_ALLOWED ? "Allow: " + Refusal.ALLOWED_METHODS + "\r\n" : "";
            answer(ctx, "HTTP/1.1 %d Not understood".formatted(why.status()), allow, "");
        }
    }

    private void redirect(ChannelHandlerContext ctx, RequestHead head) {
        ZoneSettings zone = loop.routes().zone();
        int port = zone == null ? DEFAULT_HTTPS_PORT : zone.httpsPort();
        ByteBuf target = ctx.alloc().buffer();
        head.writeTarget(target);
        String location = "https://%s%s%s"
                .formatted(
                        head.text(head.hostStart(), head.hostEnd()),
                        port == DEFAULT_HTTPS_PORT ? "" : ":" + port,
                        target.toString(StandardCharsets.ISO_8859_1));
        target.release();
        answer(ctx, "HTTP/1.1 308 Permanent Redirect", "Location: " + location + "\r\n", "");
    }

    private void answer(ChannelHandlerContext ctx, String statusLine, String header, String body) {
        answered = true;
        String head = statusLine + "\r\n" + header + "Content-Length: " + body.length()
                + "\r\nConnection: close\r\n\r\n" + body;
        ByteBuf bytes = ctx.alloc().directBuffer(head.length());
        bytes.writeCharSequence(head, StandardCharsets.ISO_8859_1);
        ctx.writeAndFlush(bytes).addListener(ChannelFutureListener.CLOSE);
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        loop.roster().remove(this);
        if (pending != null) {
            pending.release();
            pending = null;
        }
    }

    @Override
    void sweep(int tick) {
        if (tick - sinceTick >= Math.min(loop.limits().headSeconds(), loop.idleTimeoutSeconds(answered))) {
            closeChannel();
        }
    }
}
