// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mounts;

import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import net.statemesh.api.files.FileSystemNames;
import net.statemesh.csi.DriverServices;
import net.statemesh.csi.v1.Plugins;
import org.slf4j.LoggerFactory;

/**
 * The CSI driver for file systems. It registers itself with a kubelet, and starts no process until a pod needs a mount.
 */
public final class FilesDriver implements AutoCloseable {
    /** On tmpfs, because it holds the secrets of the mounts. */
    private static final Path STATE = Path.of("/run/statemesh-files");

    private static final long NODE_MEMORY_PER_MOUNT_BYTES = 1L << 30;
    private static final int MIN_MOUNTS = 4;

    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(
            1, Thread.ofPlatform().daemon().name("files-driver").factory(), EpollIoHandler.newFactory());
    private final Server server;

    /**
     * Mounts that an earlier process made keep running, and this one can unmount them.
     *
     * @param address the node's address, at which pods reach its DNS server
     * @param plugins the folder in which the kubelet looks for sockets
     * @param cache the folder for the disk caches of all mounts
     */
    public FilesDriver(String node, String address, Path plugins, Path cache) throws IOException {
        this(node, plugins, new PodMounts(STATE, cache, maxMounts(), new FuseMounter(address)));
    }

    FilesDriver(String node, Path plugins, PodMounts mounts) throws IOException {
        Path socket = Files.createDirectories(plugins).resolve(FileSystemNames.DRIVER + ".sock");
        server = NettyServerBuilder.forAddress(new DomainSocketAddress(socket.toFile()))
                .channelType(EpollServerDomainSocketChannel.class)
                .bossEventLoopGroup(loop)
                .workerEventLoopGroup(loop)
                .withChildOption(ChannelOption.SO_KEEPALIVE, null)
                .addService(new NodeCalls(node, mounts))
                .addService(DriverServices.identity(FileSystemNames.DRIVER))
                .addService(DriverServices.registration(FileSystemNames.DRIVER, FilesDriver::logRegistration))
                .build()
                .start();
    }

    /** Returns the folder for the disk caches, given that of the node's storage service. */
    public static Path cacheBeside(Path storage) {
        return storage.resolveSibling("file-cache");
    }

    /**
     * Ends all mounts of a node whose pods are gone, and deletes their keys and caches. No kubelet is left to ask for
     * that.
     */
    public static void removeMounts(Path cache) throws IOException {
        new PodMounts(STATE, cache, 0, new FuseMounter("")).removeAll();
    }

    private static int maxMounts() throws IOException {
        String total = Files.readAllLines(Path.of("/proc/meminfo")).getFirst();
        long memoryBytes = Long.parseLong(total.replaceAll("\\D", "")) << 10;
        return (int) Math.max(MIN_MOUNTS, memoryBytes / NODE_MEMORY_PER_MOUNT_BYTES);
    }

    private static void logRegistration(Plugins.RegistrationStatus status) {
        if (!status.getPluginRegistered()) {
            LoggerFactory.getLogger(FilesDriver.class).warn("event=not-registered cause=\"{}\"", status.getError());
        }
    }

    @Override
    public void close() {
        server.shutdownNow();
        var _ = loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}
