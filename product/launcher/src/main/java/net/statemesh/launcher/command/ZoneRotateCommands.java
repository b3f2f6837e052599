// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CommandEntry;
import net.statemesh.cli.Confirmation;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.cli.output.Table;
import net.statemesh.cluster.ClusterErrors;
import net.statemesh.cluster.kubernetes.KubernetesServers;
import net.statemesh.launcher.backup.BackupSchedule;
import net.statemesh.launcher.backup.ZoneBackupErrors;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.ControlProgress;
import net.statemesh.launcher.control.KeyRotation;
import net.statemesh.launcher.control.ZoneRotation;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.launcher.program.Programs;
import net.statemesh.launcher.program.StorageRotation;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code statemesh zone rotate}. */
public final class ZoneRotateCommands {
    private static final int MAX_KEYS_BYTES = 1 << 20;

    private ZoneRotateCommands() {}

    public static CommandEntry entry() {
        return CommandEntry.group(
                "rotate",
                "Replace the zone's CAs and signing keys.",
                CommandEntry.leaf("export", "Print the new keys for the other control machines.", Export::new),
                CommandEntry.leaf("import", "Read the new keys from standard input.", Import::new),
                CommandEntry.leaf(
                        "start", "Issue credentials from new keys, and still accept the old ones.", Start::new),
                CommandEntry.leaf(
                        "finish", "Refuse the old keys and all credentials that they have signed.", Finish::new),
                CommandEntry.leaf("status", "Show the phase, and which machines have confirmed it.", Status::new),
                CommandEntry.leaf("storage", "Replace the storage CA, which pauses all volumes.", Storage::new));
    }

    @Command(mixinStandardHelpOptions = true)
    abstract static class Step implements Callable<Integer> {
        final Session session;

        @Spec
        private CommandSpec command = CommandSpec.create();

        Step(Session session) {
            this.session = session;
        }

        abstract void run(ControlMachine machine, KubernetesClient client) throws IOException;

        @Override
        public Integer call() throws IOException {
            ControlMachine machine = ControlMachine.read(ControlOptions.folder(session, command));
            try (KubernetesClient client = machine.administrator()) {
                client.getConfiguration().setRequestRetryBackoffLimit(1);
                run(machine, client);
            } catch (KubernetesClientException e) {
                throw new StateMeshException(
                        ClusterErrors.UNREACHABLE,
                        "a request to this machine's API server failed.",
                        List.of(String.valueOf(e.getMessage())),
                        List.of("a rotation restarts it, so run the command again", "statemesh host status"),
                        e);
            }
            return 0;
        }
    }

    abstract static class Phases extends Step {
        @Option(
                names = "--without",
                paramLabel = "NAME",
                description = "Do not wait for this node or edge machine. It can be repeated.")
        Set<String> without = new LinkedHashSet<>();

        @Option(
                names = "--timeout",
                paramLabel = "TIME",
                converter = WaitOptions.Converter.class,
                description = "How long to wait for each machine (default: 10m).")
        private Duration timeout = Duration.ofMinutes(10);

        Phases(Session session) {
            super(session);
        }

        ZoneRotation rotation(ControlMachine machine, KubernetesClient client) {
            return new ZoneRotation(
                    Programs.controlPlane(new ControlProgress(
                            line -> session.console().progress("  … " + line), session.console()::done, timeout)),
                    machine,
                    client);
        }
    }

    static final class Start extends Phases {
        Start(Session session) {
            super(session);
        }

        @Override
        void run(ControlMachine machine, KubernetesClient client) throws IOException {
            rotation(machine, client).start(without);
            session.console().result("""
                    The zone accepts the old and the new keys. Replace these credentials now:
                      Copies of %s and %s
                      Users' credentials: statemesh users add NAME --renew
                      Logins, deploy tokens and unused invitations
                    Then run: statemesh zone rotate finish""".formatted(
                            machine.folder().kubeconfig(), machine.folder().caCertificate()));
        }
    }

    static final class Finish extends Phases {
        @Mixin
        private final BackupTargetOptions backups = new BackupTargetOptions();

        @Mixin
        private final Confirmation confirmation = new Confirmation();

        Finish(Session session) {
            super(session);
        }

        @Override
        void run(ControlMachine machine, KubernetesClient client) throws IOException {
            if (!confirmation.given(session, "Refuse all credentials from before the rotation?")) {
                return;
            }
            BackupSchedule schedule = new BackupSchedule(client, Clock.systemUTC());
            Optional<BackupSchedule.Plan> present = schedule.plan();
            Optional<BackupSchedule.Plan> next = backups.plan(session.environment(), present);
            // An interrupted command may have stored the new passphrase already.
            boolean resumes = KeyRotation.isRetiringIn(machine.folder());
            if (!resumes && present.isPresent() && passphrase(present).equals(passphrase(next))) {
                throw new StateMeshException(
                        ZoneBackupErrors.BAD_PASSPHRASE,
                        "the passphrase is that of the present backups, which the old keys can read.",
                        "choose a new one, and keep the old one for the earlier backups");
            }
            rotation(machine, client).finish(without, () -> {
                StorageRotation.replaceRecoveryKey(client);
                next.ifPresent(schedule::set);
            });
            session.console().result("""
                    The zone refuses the old keys. Earlier backups have only those.
                      %s
                      The storage CA is replaced separately: statemesh zone rotate storage""".formatted(next.map(BackupTargetOptions::describe)
                    .orElse("Take a backup now: statemesh zone backup FILE")));
            if (!without.isEmpty()) {
                session.console()
                        .progress("Copy " + machine.folder().certificate(ZonePki.ZONE_CA) + " to "
                                + String.join(", ", without) + ", and run there: statemesh node trust FILE");
            }
        }

        private static Optional<String> passphrase(Optional<BackupSchedule.Plan> plan) {
            return plan.map(each -> each.settings().access().passphrase());
        }
    }

    static final class Export extends Step {
        Export(Session session) {
            super(session);
        }

        @Override
        void run(ControlMachine machine, KubernetesClient client) throws IOException {
            if (session.environment().outIsTerminal()) {
                throw new StateMeshException(
                        ClusterErrors.ROTATION_REFUSED,
                        "private keys are not printed to a terminal.",
                        "statemesh zone rotate export | ssh MACHINE sudo statemesh zone rotate import");
            }
            session.console()
                    .result(new ZoneRotation(ControlOptions.plane(session), machine, client)
                            .stage()
                            .export());
        }
    }

    static final class Import extends Step {
        Import(Session session) {
            super(session);
        }

        @Override
        void run(ControlMachine machine, KubernetesClient client) throws IOException {
            KeyRotation.receive(machine.folder(), session.environment().in().readNBytes(MAX_KEYS_BYTES));
            session.console().done(machine.name() + " has the new keys");
        }
    }

    static final class Status extends Step {
        @Mixin
        private final OutputOption output = new OutputOption();

        Status(Session session) {
            super(session);
        }

        @Override
        void run(ControlMachine machine, KubernetesClient client) throws IOException {
            ZoneRotation.Status status = new ZoneRotation(ControlOptions.plane(session), machine, client).status();
            Table table = new Table("NAME", "KIND", "CONFIRMED");
            status.machines().forEach(each -> table.row(each.name(), each.kind(), each.confirmed() ? "yes" : "no"));
            String machines =
                    status.machines().isEmpty() ? "" : "\n" + String.join("\n", table.lines(Table.MAX_COLUMNS));
            session.console()
                    .result(
                            output.format().isDocument()
                                    ? Documents.render(output.format(), status)
                                    : "Phase: " + status.phase() + machines);
        }
    }

    static final class Storage extends Step {
        @Mixin
        private final Confirmation confirmation = new Confirmation();

        Storage(Session session) {
            super(session);
        }

        @Override
        void run(ControlMachine machine, KubernetesClient client) throws IOException {
            if (KeyRotation.unfinishedIn(machine.folder()).isPresent()) {
                throw new StateMeshException(
                        ClusterErrors.ROTATION_REFUSED,
                        "the storage CA is kept in a Secret, which the old keys can still read.",
                        "statemesh zone rotate finish");
            }
            if (confirmation.given(session, "Pause all volumes while every storage service restarts?")) {
                ControlOptions.plane(session)
                        .progress()
                        .retry(KubernetesServers.API_SERVER, () -> StorageRotation.replaceAuthority(machine, client));
                session.console()
                        .result("The storage services restart with a new CA. Follow them with: statemesh status");
            }
        }
    }
}
