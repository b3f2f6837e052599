// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslContext;
import io.netty.util.concurrent.Future;
import java.net.InetAddress;
import java.net.ProtocolException;
import java.util.concurrent.TimeUnit;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.ingress.opening.ClientHello;
import net.statemesh.ingress.opening.Postgres;
import net.statemesh.ingress.opening.ProxyHeader;
import net.statemesh.ingress.route.HostRoutes;
import net.statemesh.ingress.route.PathRoute;
import net.statemesh.ingress.rules.Rules;
import net.statemesh.ingress.tls.SniContexts;
import org.jspecify.annotations.Nullable;

/**
 * Reads the server name from the ClientHello on the HTTPS port, and chooses HTTP, a TCP relay with TLS termination, or
 * passthrough. It first responds to PostgreSQL's TLS request, if any, and applies a relay's address list and rate
 * limits.
 */
final class TlsOpening extends Opening {
    /** A fatal alert, unrecognized_name (RFC 6066, 3). */
    private static final byte[] UNKNOWN_NAME = {21, 3, 3, 0, 2, 2, 112};
    /** A fatal alert, access_denied. */
    private static final byte[] DENIED = {21, 3, 3, 0, 2, 2, 49};

    /** Delays rejections, because TLS has no Retry-After and clients reconnect immediately. */
    private static final long REFUSAL_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final ProxyHeader addresses;
    private final Handshakes handshakes;
    private final ClientHello hello = new ClientHello();
    private boolean declinedGss;
    private boolean isPostgres;
    private boolean isRouted;

    TlsOpening(RouterLoop loop, ProxyHeader addresses, Handshakes handshakes) {
        super(loop);
        this.addresses = addresses;
        this.handshakes = handshakes;
    }

    @Override
    void read(ByteBuf in) throws ProtocolException {
        // PostgreSQL's first message always begins with a zero byte, and a TLS record never does.
        if (!isPostgres && in.isReadable() && in.getByte(in.readerIndex()) == 0) {
            if (in.readableBytes() >= Postgres.REQUEST_BYTES) {
                answerPostgres(in);
            }
            return;
        }
        // More bytes may arrive while the handshake is queued.
        String name = isRouted ? null : hello.read(in);
        if (name != null) {
            isRouted = true;
            route(name);
        }
    }

    private void answerPostgres(ByteBuf in) throws ProtocolException {
        long request = in.readLong();
        if (request == Postgres.TLS_REQUEST) {
            isPostgres = true;
        } else if (request == Postgres.GSS_REQUEST && !declinedGss) {
            declinedGss = true;
        } else {
            refuse(Postgres.error("this port finds databases by their names in TLS: connect with sslmode=require or"
                    + " stricter, to the host of an entrypoint whose protocol is TCP or Passthrough"));
            return;
        }
        writeAndFlush(Unpooled.buffer(1).writeByte(isPostgres ? Postgres.YES : Postgres.NO));
        read(in);
    }

    private void route(String name) {
        HostRoutes host = loop.routes().table().find(name);
        PathRoute relayed = host == null ? null : host.ofConnections();
        Rules rules = relayed == null ? null : relayed.rules();
        InetAddress ip = addresses.client().getAddress();
        if (relayed == null && isPostgres) {
            refuse(Unpooled.wrappedBuffer(UNKNOWN_NAME));
        } else if (rules != null && rules.gate().admit(loop.meter(), ip) > 0) {
            refuse(Unpooled.wrappedBuffer(DENIED));
        } else if (relayed != null && relayed.handling().protocol() == Entrypoint.Protocol.PASSTHROUGH) {
            context().pipeline().addLast(new TcpRelay(loop, relayed, addresses, isPostgres));
            handOver();
        } else if (loop.isTrustedProxy(ip) || loop.meter().clients().mayShakeHands(ip)) {
            shakeHands(name, host, relayed);
        } else {
            loop.metrics().connectionsRefused++;
            if (host != null) {
                PathRoute first = host.routes().getFirst();
                loop.meter()
                        .refusals()
                        .count(first.project(), first.application(), ip, "over the router's limit of handshakes");
            }
            context().channel().config().setAutoRead(false);
            loop.later(REFUSAL_PAUSE_NANOS, () -> refuse(Unpooled.wrappedBuffer(DENIED)));
        }
    }

    private void shakeHands(String name, @Nullable HostRoutes host, @Nullable PathRoute relayed) {
        boolean asks = host != null && host.asksForCertificates();
        SniContexts.Use use = SniContexts.Use.of(relayed == null, asks);
        ChannelHandlerContext ctx = context();
        Future<SslContext> found =
                handshakes.contexts().map(name, use, ctx.executor().newPromise());
        found.addListener(_ -> loop.handshakes().begin(() -> {
            if (found.isSuccess() && ctx.channel().isActive()) {
                ctx.pipeline()
                        .addLast(handshakes.handler(found.getNow(), ctx.alloc()))
                        .addLast(new HttpsFront(
                                loop, addresses, asks ? name : "", relayed, handshakes.announcesHttp3()));
                ctx.channel().config().setAutoRead(true);
                handOver();
            } else {
                closeChannel();
            }
        }));
        if (!ctx.isRemoved()) {
            ctx.channel().config().setAutoRead(false);
        }
    }
}
