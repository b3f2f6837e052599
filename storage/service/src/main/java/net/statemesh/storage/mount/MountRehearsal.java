// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.mount;

import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.EventLoop;
import io.netty.channel.epoll.EpollDomainSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import net.statemesh.block.store.Geometry;
import net.statemesh.csi.v1.Csi;
import net.statemesh.csi.v1.NodeGrpc;
import net.statemesh.storage.head.VolumeKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the code of a mount once without a volume. A node's first mount is often a failover, which should not wait for classes to load. */
final class MountRehearsal {
    private static final Logger LOG = LoggerFactory.getLogger(MountRehearsal.class);
    private static final long PATIENCE_SECONDS = 30;
    /** Enough for the compiler to take the cipher up. */
    private static final int BLOCKS = 256;

    private MountRehearsal() {}

    static void run(Path socket, EventLoop loop, NodeMachine machine) {
        askForNoVolume(socket, loop);
        VolumeKey key = new VolumeKey(VolumeKey.generate());
        byte[] clear = new byte[BLOCKS * Geometry.STANDARD.blockBytes()];
        key.open(0, key.seal(0, clear, 0, BLOCKS), clear, 0);
        try {
            machine.isMounted(socket);
        } catch (IOException | InterruptedException e) {
            LOG.debug("event=not-rehearsed cause=\"{}\"", e.toString());
        }
    }

    private static void askForNoVolume(Path socket, EventLoop loop) {
        ManagedChannel channel = NettyChannelBuilder.forAddress(new DomainSocketAddress(socket.toFile()))
                .channelType(EpollDomainSocketChannel.class)
                .eventLoopGroup(loop)
                .overrideAuthority("localhost")
                .usePlaintext()
                .build();
        Csi.StageRequest.Builder request = Csi.StageRequest.newBuilder().putSecrets(CsiDriver.KEY, "");
        request.getVolumeCapabilityBuilder().getMountBuilder().setFsType(Xfs.TYPE);
        try {
            NodeGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(PATIENCE_SECONDS, TimeUnit.SECONDS)
                    .nodeStageVolume(request.build());
        } catch (StatusRuntimeException refusal) {
            LOG.trace("event=rehearsed", refusal);
        } finally {
            channel.shutdownNow();
        }
    }
}
