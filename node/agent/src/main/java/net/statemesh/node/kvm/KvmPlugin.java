// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.kvm;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import net.statemesh.api.vm.VirtualMachine;
import net.statemesh.daemon.Daemon;
import net.statemesh.node.cri.CriChannel;
import net.statemesh.node.cri.UnixServer;
import net.statemesh.node.kvm.wire.RegisterRequest;
import net.statemesh.node.kvm.wire.RegistrationGrpc;

/** A kubelet device plugin for the resource {@code statemesh.net/kvm}. */
public final class KvmPlugin {
    /** The kubelet uses this folder whatever its root directory is. */
    public static final Path FOLDER = Path.of("/var/lib/kubelet/device-plugins");

    private static final String SOCKET = "statemesh-kvm.sock";
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);
    private static final int CALL_SECONDS = 10;

    private KvmPlugin() {}

    public static Daemon start(Path folder, String hostDevice) {
        return Daemon.start("kvm-plugin", Set.of(IOException.class, StatusRuntimeException.class), () -> {
            if (Files.exists(folder.resolve("kubelet.sock"))) {
                serve(folder, hostDevice);
            }
            return CHECK_INTERVAL;
        });
    }

    /** Returns when the kubelet restarts, which it signals by deleting the plugins' sockets. */
    private static void serve(Path folder, String hostDevice) throws IOException, InterruptedException {
        Path socket = folder.resolve(SOCKET);
        try (UnixServer _ = UnixServer.start(socket, new KvmDevices(hostDevice))) {
            try (CriChannel kubelet = CriChannel.open(folder.resolve("kubelet.sock"))) {
                var _ = RegistrationGrpc.newBlockingStub(kubelet.channel())
                        .withDeadlineAfter(CALL_SECONDS, TimeUnit.SECONDS)
                        .register(RegisterRequest.newBuilder()
                                .setVersion("v1beta1")
                                .setEndpoint(SOCKET)
                                .setResourceName(VirtualMachine.KVM_RESOURCE)
                                .build());
            }
            while (Files.exists(socket)) {
                Thread.sleep(CHECK_INTERVAL);
            }
        }
    }
}
