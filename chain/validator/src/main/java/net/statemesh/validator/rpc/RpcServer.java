// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import com.sun.management.UnixOperatingSystemMXBean;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.timeout.IdleStateHandler;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Serves JSON-RPC over HTTP and WebSocket on the same port. Netty's event loops do the I/O, and each request runs on a
 * virtual thread. It has no TLS or authentication.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write means that the client is gone.
public final class RpcServer implements AutoCloseable {
    /** The size limit of a request or batch. */
    public static final int MAX_REQUEST_BYTES = 16 << 20;

    /** The connection limit, unless the file descriptor limit is lower. Further connections get a 503 response. */
    public static final int MAX_CONNECTIONS = 12_000;

    /** The share of file descriptors for RPC connections. */
    private static final double SHARE_OF_FILES = 0.75;

    /** Buffered requests and buffered responses may each use an eighth of the heap. */
    private static final int SHARE_OF_MEMORY = 8;

    private static final int THREADS = 2;
    private static final int IDLE_SECONDS = 120;
    private static final int BACKLOG = 1_024;
    private static final int STOP_SECONDS = 2;

    private final MultiThreadIoEventLoopGroup threads =
            new MultiThreadIoEventLoopGroup(THREADS, NioIoHandler.newFactory());
    private final ChannelGroup open = new DefaultChannelGroup(threads.next(), true);
    private final AtomicInteger connections = new AtomicInteger();
    private final int mostConnections = mostConnections();
    private final Budget unanswered = new Budget(Runtime.getRuntime().maxMemory() / SHARE_OF_MEMORY);
    private final Budget unread = new Budget(Runtime.getRuntime().maxMemory() / SHARE_OF_MEMORY);
    private final Announcer announcer = new Announcer();
    private final Dispatcher dispatcher;
    private final List<Channel> listeners = new ArrayList<>();

    /** Starts to listen, or throws IOException if the address cannot be bound. */
    public RpcServer(Dispatcher dispatcher, Backend backend, InetSocketAddress address) throws IOException {
        this(dispatcher, backend, List.of(address));
    }

    /** Listens at several addresses, which share all limits. */
    public RpcServer(Dispatcher dispatcher, Backend backend, List<InetSocketAddress> addresses) throws IOException {
        this.dispatcher = dispatcher;
        backend.listen(announcer);
        dispatcher.newTransactions().listen(announcer::pending);
        ServerBootstrap server = new ServerBootstrap()
                .group(threads)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        open.add(channel);
                        channel.closeFuture().addListener(closed -> connections.decrementAndGet());
                        if (connections.incrementAndGet() > mostConnections) {
                            channel.writeAndFlush(PendingRequestBytes.plain(
                                            "503 Service Unavailable",
                                            "too many connections: at most " + mostConnections))
                                    .addListener(ChannelFutureListener.CLOSE);
                            return;
                        }
                        prepare(channel);
                    }
                });
        for (InetSocketAddress address : addresses) {
            listen(server, address);
        }
    }

    private void listen(ServerBootstrap server, InetSocketAddress address) throws IOException {
        try {
            listeners.add(server.bind(address).sync().channel());
        } catch (InterruptedException e) {
            close();
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while binding " + address, e);
        } catch (Exception e) {
            close(); // Netty rethrows bind's checked exceptions undeclared.
            throw new IOException("the RPC cannot listen at " + address + ": " + e.getMessage(), e);
        }
    }

    void prepare(Channel channel) {
        PendingRequestBytes bytes = new PendingRequestBytes(unanswered);
        RequestQueue requestQueue = new RequestQueue(channel, bytes);
        channel.pipeline()
                .addLast(bytes)
                .addLast(new IdleStateHandler(true, 0, 0, IDLE_SECONDS, TimeUnit.SECONDS))
                .addLast(new HttpServerCodec())
                .addLast(new RequestAggregator(bytes))
                .addLast(new WebSocketUpgrade(dispatcher, announcer, bytes, requestQueue, unread))
                .addLast(new HttpRequests(dispatcher, requestQueue, unread));
    }

    private static int mostConnections() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                ? (int) Math.min(MAX_CONNECTIONS, system.getMaxFileDescriptorCount() * SHARE_OF_FILES)
                : MAX_CONNECTIONS;
    }

    public InetSocketAddress address() {
        return (InetSocketAddress) listeners.getFirst().localAddress();
    }

    public int connections() {
        return connections.get();
    }

    /** Returns the bytes of complete and partial requests that have no response yet. */
    long unansweredBytes() {
        return unanswered.taken();
    }

    /**
     * Closes the channels first, because an event loop that is shut down during a task leaves its channels open. It then waits for the
     * loops, which release the ports.
     */
    @Override
    public void close() {
        open.addAll(listeners);
        open.close().awaitUninterruptibly(STOP_SECONDS, TimeUnit.SECONDS);
        announcer.close();
        threads.shutdownGracefully(0, STOP_SECONDS, TimeUnit.SECONDS)
                .awaitUninterruptibly(2L * STOP_SECONDS, TimeUnit.SECONDS);
    }
}
