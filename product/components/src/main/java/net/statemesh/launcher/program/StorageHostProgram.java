// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import net.statemesh.daemon.Daemon;
import net.statemesh.launcher.role.KubeconfigAccess;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.launcher.role.RoleOptions;
import net.statemesh.machine.AtomicFile;
import net.statemesh.mounts.FilesDriver;
import net.statemesh.storage.mount.NodeMachine;
import net.statemesh.volumes.cluster.Enrolment;

/** The storage service of an enrolled node. It runs on the host, with the node's own credentials. */
final class StorageHostProgram implements Program {
    private static final Duration RELOAD_INTERVAL = Duration.ofSeconds(5);

    @Override
    public String name() {
        return "storage-host";
    }

    @Override
    public Optional<Role> role() {
        return Optional.of(new Role(
                Set.of("--node", "--address", "--kubeconfig", "--kubelet-folder", "--data"),
                Set.of("--shared-kernel"),
                "--node NAME --address IP --kubeconfig FILE --kubelet-folder DIR --data DIR [--shared-kernel true]",
                StorageHostProgram::run));
    }

    private static void run(RoleOptions options) throws IOException, InterruptedException {
        EnrolledStorage storage = EnrolledStorage.onNode(
                options,
                Boolean.parseBoolean(options.text("--shared-kernel")) ? NodeMachine.VIRTUAL : NodeMachine.WHOLE);
        Path credentials = Optional.ofNullable(KubeconfigAccess.of(options).getClientCertFile())
                .map(Path::of)
                .orElse(options.file("--kubeconfig"));
        AtomicReference<String> used = new AtomicReference<>(Files.readString(credentials));
        AtomicFile.makeFolder(options.file("--data"));
        try (RoleLife life = new RoleLife();
                FilesDriver _ = new FilesDriver(
                        storage.node(),
                        storage.address(),
                        storage.pluginFolder(),
                        FilesDriver.cacheBeside(options.file("--data")));
                Enrolment enrolment = new Enrolment(
                        () -> new KubernetesClientBuilder()
                                .withConfig(KubeconfigAccess.of(options))
                                .build(),
                        options.file("--data"),
                        storage.node(),
                        InetAddress.ofLiteral(storage.address()),
                        Clock.systemUTC());
                Daemon _ = Daemon.start("credentials", Set.of(IOException.class), () -> {
                    String current = Files.readString(credentials);
                    if (!current.equals(used.getAndSet(current))) {
                        enrolment.reconnect();
                    }
                    return RELOAD_INTERVAL;
                })) {
            storage.serve(enrolment, life);
        }
    }
}
