// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.names;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DatagramPacket;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.codec.LengthFieldPrepender;
import io.netty.handler.timeout.ReadTimeoutHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import net.statemesh.api.EdgeSettings;
import net.statemesh.api.Hostnames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.region.RegionalHosts;
import net.statemesh.dns.PublicZone;
import net.statemesh.dns.Replies;
import net.statemesh.ingress.limit.ClientRates;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;

/**
 * The authoritative DNS server for the zone's domain, over UDP and TCP. All event loops share it, so its suppliers must
 * be thread-safe and must not block.
 */
public final class NameServer {
    private static final int MAX_QUESTION_BYTES = 4096;
    private static final int MAX_MESSAGE_BYTES = 65_535;
    private static final int IDLE_SECONDS = 10;

    private final Supplier<@Nullable ZoneSettings> zone;
    private final Supplier<List<InetAddress>> routers;
    private final Function<String, List<String>> proofs;
    private final ClientRates rates;
    private volatile Supplier<RegionalHosts> region = () -> RegionalHosts.NONE;
    private final RouterProbes probes = new RouterProbes();
    private final AtomicInteger turn = new AtomicInteger();

    /** {@code routers} supplies the healthy routers, which are used if the zone settings list no addresses. */
    public NameServer(
            Supplier<@Nullable ZoneSettings> zone,
            Supplier<List<InetAddress>> routers,
            Function<String, List<String>> proofs,
            ClientRates rates) {
        this.zone = zone;
        this.routers = routers;
        this.proofs = proofs;
        this.rates = rates;
    }

    /** Also serves the regional host names. */
    public void serveRegion(Supplier<RegionalHosts> hosts) {
        region = hosts;
    }

    private Message reply(ZoneSettings settings, Message query) {
        int next = turn.incrementAndGet() & Short.MAX_VALUE;
        return RegionalNames.answer(region.get(), settings.edge().caa(), query, next)
                .orElseGet(() -> names(settings, query).answer(query, next));
    }

    /** Checks these control machines and the edge machines, and returns the time until the next check. It blocks. */
    public Duration probeRouters(List<String> controlMachines) {
        return probes.probe(zone.get(), controlMachines);
    }

    /**
     * Returns empty for malformed input, while public DNS is off, and for DNS responses, since replying to those could
     * loop forever.
     */
    private Optional<byte[]> answer(ByteBuf bytes, ToIntFunction<Message> maxBytes) {
        ZoneSettings settings = zone.get();
        try {
            Message query = new Message(ByteBufUtil.getBytes(bytes));
            return settings == null
                            || settings.edge().dnsPort() == 0
                            || query.getHeader().getFlag(Flags.QR)
                    ? Optional.empty()
                    : Optional.of(reply(settings, query).toWire(maxBytes.applyAsInt(query)));
        } catch (IOException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private PublicZone names(ZoneSettings settings, Message query) {
        EdgeSettings edge = settings.edge();
        String domain = Hostnames.suffix(settings);
        // Edge machines run no API server.
        boolean isApi = query.getQuestion() != null
                && query.getQuestion().getName().toString(true).equalsIgnoreCase("api." + domain);
        List<String> addresses = isApi ? edge.addresses() : settings.routerAddresses();
        return new PublicZone(
                Name.fromConstantString(domain + "."),
                edge.nameServerAddresses(),
                addresses.isEmpty()
                        ? routers.get().stream()
                                .map(InetAddress::getHostAddress)
                                .toList()
                        : probes.reachable(addresses),
                edge.caa(),
                proofs.apply(domain),
                label -> proofs.apply(label + "." + domain));
    }

    /**
     * Returns the UDP handler. For a client over its rate limit, responses are truncated to the query's size, which
     * sends it to TCP.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // a datagram may be lost
    public ChannelHandler overUdp() {
        return new SimpleChannelInboundHandler<DatagramPacket>() {
            @Override
            protected void channelRead0(ChannelHandlerContext ctx, DatagramPacket packet) {
                boolean mayAsk = rates.mayAsk(packet.sender().getAddress());
                answer(
                                packet.content(),
                                query -> mayAsk
                                        ? Replies.maxDatagramBytes(query)
                                        : packet.content().readableBytes())
                        .filter(_ -> ctx.channel().isWritable())
                        .ifPresent(reply ->
                                ctx.writeAndFlush(new DatagramPacket(Unpooled.wrappedBuffer(reply), packet.sender())));
            }

            @Override
            public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
                // One failed datagram must not close the socket.
            }
        };
    }

    /** Returns the TCP handler (RFC 7766). */
    public ChannelHandler overTcp() {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                channel.pipeline()
                        .addLast(new LengthFieldBasedFrameDecoder(MAX_QUESTION_BYTES, 0, Short.BYTES, 0, Short.BYTES))
                        .addLast(
                                new ReadTimeoutHandler(IDLE_SECONDS),
                                new LengthFieldPrepender(Short.BYTES),
                                new TcpQueryHandler());
            }
        };
    }

    @SuppressWarnings("FutureReturnValueIgnored") // a failed write reaches exceptionCaught
    private final class TcpQueryHandler extends SimpleChannelInboundHandler<ByteBuf> {
        @Override
        protected void channelRead0(ChannelHandlerContext ctx, ByteBuf question) {
            answer(question, _ -> MAX_MESSAGE_BYTES)
                    .filter(_ -> ctx.channel().isWritable())
                    .ifPresentOrElse(
                            reply -> ctx.writeAndFlush(Unpooled.wrappedBuffer(reply), ctx.voidPromise()), ctx::close);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            ctx.close();
        }
    }
}
