// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.cri;

import io.grpc.BindableService;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import net.statemesh.machine.AtomicFile;

/** A gRPC server on a Unix socket that only its owner can use. Calls may block. */
public final class UnixServer implements AutoCloseable {
    private static final long CLOSE_SECONDS = 2;

    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
    private final Server server;

    private UnixServer(Path socket, BindableService service) {
        server = NettyServerBuilder.forAddress(new DomainSocketAddress(socket.toFile()))
                .channelType(EpollServerDomainSocketChannel.class)
                .bossEventLoopGroup(loop)
                .workerEventLoopGroup(loop)
                .executor(call -> Thread.ofVirtual().name("grpc-call").start(call))
                .addService(service)
                .build();
    }

    public static UnixServer start(Path socket, BindableService service) throws IOException {
        Files.deleteIfExists(socket);
        UnixServer started = new UnixServer(socket, service);
        try {
            started.server.start();
            Files.setPosixFilePermissions(socket, AtomicFile.OWNER_ONLY);
            return started;
        } catch (IOException e) {
            started.close();
            throw e;
        }
    }

    @Override
    public void close() {
        server.shutdownNow();
        loop.shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
