// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cluster.ClusterErrors;
import net.statemesh.cluster.etcd.EtcdServer;
import net.statemesh.cluster.kubernetes.KubernetesServers;
import net.statemesh.cluster.upstream.ControlVersions;
import net.statemesh.cluster.upstream.UpstreamInstaller;
import net.statemesh.join.grant.MachineRelease;
import net.statemesh.join.grant.MachineRelease.Versions;
import net.statemesh.join.grant.Turn;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.person.StepReporter;
import net.statemesh.launcher.upgrade.Releases;
import net.statemesh.launcher.upgrade.UpgradeProcess;
import net.statemesh.machine.Parts;

/** Upgrades this control machine during its turn. */
public final class ControlUpgrade {
    /** After this time, {@code status} counts an upgrade as failed. */
    static final Duration MACHINE_TIMEOUT = Duration.ofHours(1);

    /**
     * The choices and hooks of the command.
     *
     * @param target the versions of the plan that this machine follows
     * @param backup runs before the first change
     * @param peerProblem returns a failing component of another control machine
     */
    public record Options(
            Optional<Versions> target,
            boolean force,
            ControlProgress.Attempt backup,
            StepReporter.Condition<IOException> peerProblem) {}

    /** Steps that return an exit code. */
    public interface Work {
        int run() throws IOException, InterruptedException;
    }

    private final MachineSetup setup;
    private final ControlPlane plane;
    private final ControlProgress progress;
    private final ControlMachine before;
    private final Options options;
    private final ControlReleases releases;
    private final Turn turn;
    private boolean hasBegun;

    public ControlUpgrade(MachineSetup setup, ControlMachine before, KubernetesClient administrator, Options options) {
        this.setup = setup;
        this.plane = setup.plane();
        this.progress = plane.progress();
        this.before = before;
        this.options = options;
        this.releases = new ControlReleases(administrator, before.name());
        this.turn = Turn.ofControlMachines(administrator, plane.clock());
    }

    /** Records a failure in the zone, unless the administrator sees it and nothing has changed. */
    public int recordingFailure(boolean isContinued, Work work) throws IOException, InterruptedException {
        hasBegun = isContinued;
        try {
            return work.run();
        } catch (IOException | RuntimeException e) {
            if (hasBegun || options.target().isPresent()) {
                try {
                    releases.fail(UpgradeProcess.reason(e));
                } catch (KubernetesClientException unavailable) {
                    e.addSuppressed(unavailable); // The record stays unfinished, which also halts the others.
                }
            }
            throw e;
        }
    }

    /** Installs a package, and returns the exit code of its {@code statemesh ARGUMENTS}, which takes the turn over. */
    public int installPackage(Path file, List<String> arguments) throws IOException, InterruptedException {
        if (setup.source().isPresent()) {
            requirePlanned(ControlVersions.in(new UpstreamInstaller(UpstreamInstaller.FOLDER, _ -> {})
                    .install(ControlVersions.PROGRAMS, setup.source())));
        }
        try (Parts _ = awaitTurn()) {
            requireHealthyPeers();
            try (Parts _ = awaitLock()) {
                options.backup().run();
            }
            begin();
            progress.doing("package", "installing " + file.getFileName());
            return UpgradeProcess.installAndContinue(file, arguments);
        }
    }

    /** Restarts the services that differ from the installed release. */
    public ControlMachine apply() throws IOException {
        Path binaries =
                Path.of(setup.install(before, Optional.of(before.versions())).binaries());
        ControlVersions upstream = ControlVersions.in(binaries);
        requirePlanned(upstream);
        // The turn is stored in the API, so a machine whose API is stopped or half upgraded starts it first.
        boolean needsApi = options.force()
                || Files.exists(apiUnfinished())
                || !plane.services().state(EtcdServer.SERVICE).running()
                || !plane.services().state(KubernetesServers.API_SERVER).running();
        if (needsApi) {
            try (Parts _ = awaitLock()) {
                new ControlPeers(plane, before).requireSafeRestart();
                options.backup().run();
                startApi(binaries);
            }
        }
        try (Parts _ = awaitTurn()) {
            if (!hasBegun) {
                requireSafe(ControlReleases.installed(upstream));
            }
            try (Parts _ = awaitLock()) {
                if (!needsApi) {
                    options.backup().run();
                }
                begin();
                ControlMachine machine = plane.startZone(startApi(binaries), UnaryOperator.identity());
                hasBegun = false;
                return machine;
            }
        }
    }

    private void requirePlanned(ControlVersions found) {
        found.requireSuccessorOf(before.versions());
        options.target()
                .filter(target -> !target.equals(new Versions(
                        target.release(),
                        found.kubernetes().toString(),
                        found.etcd().toString())))
                .ifPresent(target -> {
                    throw new StateMeshException(
                            ClusterErrors.UNSUPPORTED_VERSION,
                            "this machine's source has " + found + ", but the upgrade is to " + target + ".",
                            "put the same executables on all control machines");
                });
    }

    private void requireSafe(Versions next) throws IOException {
        Versions running = releases.change(own -> own).versions();
        if (!options.force() && Releases.isOlder(next.release(), running.release())) {
            throw new StateMeshException(
                    ClusterErrors.UPGRADE_REFUSED,
                    "StateMesh " + next.release() + " is installed, but this machine has run " + running.release()
                            + ".",
                    "install the newer package, or restore the backup from before the upgrade");
        }
        if (running.equals(next)) {
            new ControlPeers(plane, before).requireSafeRestart();
        } else {
            requireHealthyPeers();
        }
    }

    private void requireHealthyPeers() throws IOException {
        ControlPeers peers = new ControlPeers(plane, before);
        List<MachineRelease> controls = options.force() ? List.of() : releases.all();
        UpgradePlan.halting(controls, before.name()).ifPresent(other -> {
            throw failureOf(other);
        });
        if (controls.size() > 1) {
            progress.awaitOthers("health", progress.timeout(), () -> {
                Optional<String> down = peers.health().stream()
                        .filter(peer -> !peer.name().equals(before.name()) && !(peer.etcd() && peer.api()))
                        .map(peer -> "etcd or the API server of " + peer.name() + " is unavailable")
                        .findFirst();
                return down.isPresent() ? down : options.peerProblem().missing();
            });
            progress.done("health", "the other control machines are healthy");
        }
        peers.requireSafeRestart();
    }

    static StateMeshException failureOf(MachineRelease other) {
        return new StateMeshException(
                ClusterErrors.UPGRADE_FAILED,
                "the upgrade has halted, because it did not finish on " + other.name() + ".",
                other.message().lines().toList(),
                List.of("on that machine: " + UpgradeProcess.LOG, "remove the cause, and run the command again there"));
    }

    private Parts awaitTurn() throws IOException {
        if (options.force()) {
            return new Parts();
        }
        progress.awaitOthers("turn", MACHINE_TIMEOUT, () -> {
            AtomicReference<Optional<String>> holder = new AtomicReference<>(Optional.empty());
            progress.retry(KubernetesServers.API_SERVER, () -> holder.set(turn.take(before.name(), Turn.TERM)));
            return Objects.requireNonNull(holder.get()).map(other -> "waiting for " + other);
        });
        return turn.keep(before.name());
    }

    private Parts awaitLock() throws IOException {
        Parts lock = new Parts();
        progress.await("zone-maintenance", () -> {
            try {
                lock.keep(ControlLock.take(before.folder()));
                return Optional.empty();
            } catch (StateMeshException e) {
                return Optional.of(e.sentence());
            }
        });
        return lock;
    }

    private void begin() throws IOException {
        progress.retry(
                KubernetesServers.API_SERVER,
                () -> releases.change(own -> own.starting(
                        options.target().orElse(Versions.UNKNOWN),
                        plane.clock().instant().plus(MACHINE_TIMEOUT))));
        hasBegun = true;
    }

    private ControlMachine startApi(Path binaries) throws IOException {
        PrivateFile.write(apiUnfinished(), "");
        ControlMachine machine =
                before.save(ControlMachine.read(before.folder()).record().withBinaries(binaries));
        plane.startApi(machine);
        Files.delete(apiUnfinished());
        return machine;
    }

    private Path apiUnfinished() {
        return before.folder().root().resolve("upgrade-unfinished");
    }
}
