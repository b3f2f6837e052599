// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.daemon.Daemon;
import net.statemesh.launcher.control.CertificateRenewal;
import net.statemesh.launcher.control.ControlLedger;
import net.statemesh.launcher.control.ControlLock;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.ControlPlane;
import net.statemesh.launcher.control.ControlProgress;
import net.statemesh.launcher.control.ControlRecord;
import net.statemesh.launcher.control.ControlReleases;
import net.statemesh.launcher.control.RotationFollower;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.launcher.role.RoleOptions;
import net.statemesh.launcher.shared.SharedProcess;
import net.statemesh.launcher.supervisor.LogRotation;
import net.statemesh.machine.Parts;

/** Renews the certificates of a control machine, looks after its etcd member, takes scheduled backups, follows the zone's billing settings, and rotates its router's access log. */
final class MaintenanceProgram implements Program {
    private static final String NAME = "zone-maintenance";
    private static final Duration CHECK_INTERVAL = Duration.ofMinutes(20);
    private static final Duration RESTART_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration ROTATION_INTERVAL = Duration.ofMinutes(1);
    private static final Duration BILLING_INTERVAL = Duration.ofSeconds(5);
    private static final Duration UPGRADE_INTERVAL = Duration.ofSeconds(15);
    private static final Logger LOG = Logger.getLogger(MaintenanceProgram.class.getName());

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Optional<Role> role() {
        return Optional.of(new Role(Set.of("--data"), Set.of(), "--data DIR", MaintenanceProgram::run));
    }

    @Override
    public List<ProcessDefinition> processes(Placement place) {
        if (!(place instanceof Placement.OnControlMachine(ControlMachine machine))) {
            return List.of();
        }
        return List.of(ProcessDefinition.ofRole(
                        NAME,
                        "StateMesh zone: certificate renewal and log rotation",
                        NAME,
                        "--data",
                        machine.folder().root())
                .sharing(SharedProcess.MACHINE));
    }

    private static void run(RoleOptions options) throws IOException, InterruptedException {
        ZoneFolder folder = new ZoneFolder(options.file("--data"));
        try (RoleLife life = new RoleLife();
                Parts _ = HealthAssembly.onControlMachine(folder);
                Daemon _ = Daemon.start(
                        "certificate-renewal",
                        Set.of(IOException.class, StateMeshException.class),
                        () -> renew(folder));
                AdministratorClient administrator = new AdministratorClient(folder);
                Daemon _ = Daemon.start(
                        "ledger",
                        Set.of(IOException.class, StateMeshException.class, KubernetesClientException.class),
                        () -> followBilling(folder, administrator));
                Daemon _ = Daemon.start(
                        "upgrade",
                        Set.of(IOException.class, StateMeshException.class, KubernetesClientException.class),
                        () -> {
                            new ControlReleases(
                                            administrator.get(),
                                            ControlMachine.read(folder).name())
                                    .follow();
                            return UPGRADE_INTERVAL;
                        });
                Daemon _ = Daemon.start(
                        "key-rotation",
                        Set.of(IOException.class, StateMeshException.class, KubernetesClientException.class),
                        () -> new RotationFollower(MaintenanceProgram::plane, folder).follow(administrator::get));
                Parts _ = DatastoreMaintenance.start(folder, administrator);
                Daemon _ = Daemon.start("log-rotation", Set.of(IOException.class), () -> {
                    LogRotation.rotate(folder.ingress());
                    return ROTATION_INTERVAL;
                })) {
            life.untilSignalled();
        }
    }

    private static Duration followBilling(ZoneFolder folder, AdministratorClient administrator) throws IOException {
        ControlMachine machine = ControlMachine.read(folder);
        if (machine.record().phase() == ControlRecord.Phase.ESTABLISHED
                && new ControlLedger(plane(), machine).isDue(administrator.get())) {
            try (Closeable _ = ControlLock.take(folder)) {
                new ControlLedger(plane(), ControlMachine.read(folder)).follow(administrator.get());
                LOG.info("event=billing-reconfigured");
            }
        }
        return BILLING_INTERVAL;
    }

    private static ControlPlane plane() {
        return Programs.controlPlane(new ControlProgress(LOG::info, LOG::info, RESTART_TIMEOUT));
    }

    private static Duration renew(ZoneFolder folder) throws IOException {
        CertificateRenewal renewal = new CertificateRenewal(plane());
        ControlMachine machine = ControlMachine.read(folder);
        if (machine.record().phase() == ControlRecord.Phase.ESTABLISHED && renewal.isDue(machine)) {
            try (Closeable _ = ControlLock.take(folder)) {
                renewal.run(ControlMachine.read(folder));
                LOG.log(Level.INFO, "event=certificates-renewed valid_until={0}", renewal.expiry(machine));
            } catch (StateMeshException e) {
                // The long pause leaves the lock to an administrator who repairs the machine.
                LOG.log(Level.WARNING, "event=certificate-renewal-failed reason=\"{0}\"", e.sentence());
            }
        }
        return CHECK_INTERVAL;
    }
}
