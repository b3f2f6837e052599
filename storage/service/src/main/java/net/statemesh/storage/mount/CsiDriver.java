// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.mount;

import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import net.statemesh.csi.DriverServices;
import net.statemesh.csi.v1.Plugins;
import net.statemesh.storage.head.Heads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves CSI on a Unix socket to a kubelet or StateMesh's agent. It registers itself and needs no sidecar. Closing it
 * leaves volumes mounted.
 */
public final class CsiDriver implements AutoCloseable {
    public static final String NAME = "block.statemesh.net";

    /** The name of the encryption key in the secrets of NodeStageVolume. */
    public static final String KEY = "key";

    private static final Logger LOG = LoggerFactory.getLogger(CsiDriver.class);

    private final NodeService volumes;
    private final Server server;

    /**
     * Resumes the mounts of the previous process.
     *
     * @param plugins where the kubelet looks for sockets
     * @param runFolder must be in memory, because it holds keys
     */
    public CsiDriver(String node, Path plugins, Path runFolder, Heads heads, EventLoop loop) throws IOException {
        this(node, plugins, runFolder, heads, loop, NodeMachine.VIRTUAL);
    }

    public CsiDriver(String node, Path plugins, Path runFolder, Heads heads, EventLoop loop, NodeMachine machine)
            throws IOException {
        volumes = new NodeService(node, runFolder, folder -> new ReplicatedDevice(folder, heads, machine), machine);
        Path socket = Files.createDirectories(plugins).resolve(NAME + ".sock");
        server = NettyServerBuilder.forAddress(new DomainSocketAddress(socket.toFile()))
                .channelType(EpollServerDomainSocketChannel.class)
                .bossEventLoopGroup(loop)
                .workerEventLoopGroup(loop)
                .withChildOption(ChannelOption.SO_KEEPALIVE, null)
                .addService(volumes)
                .addService(DriverServices.identity(NAME))
                .addService(DriverServices.registration(NAME, CsiDriver::logRegistration))
                .build()
                .start();
    }

    /** Returns each file system's used bytes, by volume. */
    public Map<String, Long> filesBytes() {
        return volumes.filesBytes();
    }

    /** By volume, why its mount on this node has failed. */
    public Map<String, String> failedMounts() {
        return volumes.failedMounts();
    }

    public Set<String> staged() {
        return volumes.staged();
    }

    private static void logRegistration(Plugins.RegistrationStatus status) {
        LOG.info("event=kubelet-responded registered={} error=\"{}\"", status.getPluginRegistered(), status.getError());
    }

    @Override
    public void close() {
        server.shutdownNow();
        volumes.close();
    }
}
