// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.kvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import net.statemesh.daemon.Daemon;
import net.statemesh.node.cri.CriChannel;
import net.statemesh.node.kvm.wire.AllocateRequest;
import net.statemesh.node.kvm.wire.DevicePluginGrpc;
import net.statemesh.node.kvm.wire.Empty;
import net.statemesh.node.kvm.wire.RegisterRequest;
import net.statemesh.node.kvm.wire.RegistrationGrpc;
import net.statemesh.node.preflight.Kvm;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class KvmPluginTest {
    private final BlockingQueue<RegisterRequest> registrations = new LinkedBlockingQueue<>();

    @Test
    void registersAgainAfterAKubeletRestartAndAllocatesTheDevice(@TempDir Path folder) throws Exception {
        EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
        Server kubelet = NettyServerBuilder.forAddress(
                        new DomainSocketAddress(folder.resolve("kubelet.sock").toFile()))
                .channelType(EpollServerDomainSocketChannel.class)
                .bossEventLoopGroup(loop)
                .workerEventLoopGroup(loop)
                .addService(new FakeKubelet())
                .build()
                .start();
        try (Daemon _ = KvmPlugin.start(folder, "/dev/null")) {
            Files.delete(folder.resolve(registrations.take().getEndpoint()));
            RegisterRequest second = registrations.take();
            assertThat(second.getResourceName()).isEqualTo("statemesh.net/kvm");
            try (CriChannel channel = CriChannel.open(folder.resolve(second.getEndpoint()))) {
                var plugin = DevicePluginGrpc.newBlockingStub(channel.channel());
                assertThat(plugin.listAndWatch(Empty.getDefaultInstance())
                                .next()
                                .getDevicesCount())
                        .isEqualTo(Kvm.UNITS);
                var device = plugin.allocate(AllocateRequest.newBuilder()
                                .addContainers(Empty.getDefaultInstance())
                                .build())
                        .getContainers(0)
                        .getDevices(0);
                assertThat(List.of(device.getHostPath(), device.getContainerPath()))
                        .containsExactly("/dev/null", "/dev/kvm");
            }
        } finally {
            kubelet.shutdownNow();
            loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
        }
    }

    private final class FakeKubelet extends RegistrationGrpc.RegistrationImplBase {
        @Override
        public void register(RegisterRequest request, StreamObserver<Empty> responses) {
            registrations.add(request);
            responses.onNext(Empty.getDefaultInstance());
            responses.onCompleted();
        }
    }
}
