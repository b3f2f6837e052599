// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cluster.etcd.EtcdServer;
import net.statemesh.daemon.Daemon;
import net.statemesh.launcher.component.Product;
import net.statemesh.launcher.control.BackupStatus;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.ControlMembers;
import net.statemesh.launcher.control.ControlRecord;
import net.statemesh.launcher.control.EtcdFirewall;
import net.statemesh.launcher.control.EtcdSpace;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.host.ServiceProcesses;
import net.statemesh.launcher.registry.DeletedUploads;
import net.statemesh.machine.Parts;
import net.statemesh.machine.SystemProgram;

/** The loops of {@code zone-maintenance} that filter and defragment etcd, free deleted uploads, and start scheduled backups. */
final class DatastoreMaintenance {
    private static final Duration HISTORY_INTERVAL = Duration.ofSeconds(15);
    private static final Duration BACKUP_CHECK_INTERVAL = Duration.ofSeconds(30);
    private static final Duration BACKUP_TIMEOUT = Duration.ofHours(12);
    private static final int BACKUP_OUTPUT_BYTES = 2_000;
    private static final Set<Class<? extends Exception>> FORESEEN =
            Set.of(IOException.class, StateMeshException.class, KubernetesClientException.class);
    private static final Logger LOG = Logger.getLogger(DatastoreMaintenance.class.getName());

    private DatastoreMaintenance() {}

    static Parts start(ZoneFolder folder, AdministratorClient administrator) {
        Parts loops = new Parts();
        EtcdFirewall firewall = new EtcdFirewall();
        loops.keep(Daemon.start("etcd-firewall", FORESEEN, () -> {
            firewall.follow(ControlMachine.read(folder), administrator::get, Instant.now());
            return EtcdFirewall.INTERVAL;
        }));
        loops.keep(Daemon.start("etcd-space", FORESEEN, () -> {
            // Waiting first keeps a start and a retry within the machine's turn.
            Thread.sleep(space(folder).untilTurn(Instant.now()));
            space(folder).maintain();
            return Duration.ZERO;
        }));
        loops.keep(Daemon.start("etcd-history", FORESEEN, () -> {
            space(folder).limitHistory();
            return HISTORY_INTERVAL;
        }));
        loops.keep(DeletedUploads.start(
                () -> ServiceProcesses.ofThisMachine().pids().getOrDefault("registry", 0L)));
        loops.keep(Daemon.start("backups", FORESEEN, () -> {
            backUpIfDue(ControlMachine.read(folder), administrator.get());
            return BACKUP_CHECK_INTERVAL;
        }));
        return loops;
    }

    private static EtcdSpace space(ZoneFolder folder) throws IOException {
        return new EtcdSpace(ControlMachine.read(folder), EtcdServer.QUOTA_BYTES);
    }

    /** A backup has its own process, so that its memory and CPU use do not affect the mesh. */
    private static void backUpIfDue(ControlMachine machine, KubernetesClient client)
            throws IOException, InterruptedException {
        if (machine.record().phase() != ControlRecord.Phase.ESTABLISHED
                || BackupStatus.read(client)
                        .filter(status -> status.isTurnOf(machine.name(), ControlMembers.read(client), Instant.now()))
                        .isEmpty()) {
            return;
        }
        SystemProgram.Result result = SystemProgram.of(List.of(
                        Product.running().root().resolve("bin/statemesh").toString(),
                        "zone",
                        "backup",
                        "--if-due",
                        "--data=" + machine.folder().root()))
                .limit(BACKUP_TIMEOUT)
                .keep(BACKUP_OUTPUT_BYTES)
                .run();
        LOG.log(
                result.succeeded() ? Level.INFO : Level.WARNING,
                "event=scheduled-backup exit_code=" + result.exitCode() + " output=\""
                        + result.output().strip().replaceAll("\\s+", " ") + "\"");
    }
}
