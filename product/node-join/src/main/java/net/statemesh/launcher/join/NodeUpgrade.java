// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cluster.ClusterErrors;
import net.statemesh.cluster.service.Service;
import net.statemesh.cluster.upstream.UpstreamInstaller;
import net.statemesh.join.EnrollmentErrors;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.join.protocol.Allocatable;
import net.statemesh.join.protocol.UpgradeReport;
import net.statemesh.join.protocol.UpgradeReport.Step;
import net.statemesh.launcher.containerd.RuntimeExecutables;
import net.statemesh.launcher.folder.NodePaths;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.mesh.MeshService;
import net.statemesh.launcher.program.EdgeMachine;
import net.statemesh.launcher.program.IngressProgram;
import net.statemesh.launcher.program.Programs;
import net.statemesh.launcher.upgrade.AppliedRelease;
import net.statemesh.launcher.upgrade.PackageSource;
import net.statemesh.launcher.upgrade.Releases;
import net.statemesh.launcher.upgrade.UpgradeProcess;
import net.statemesh.node.preflight.Capabilities;
import net.statemesh.node.preflight.Preflight;

/** Brings a node or an edge machine to the versions of the control machines. It downloads first, and then waits for its turn. */
public final class NodeUpgrade {
    private static final int MAX_ASK_SECONDS = 60;
    private static final int MIN_ASK_SECONDS = 5;

    /**
     * The options of {@code node upgrade}.
     *
     * @param binaries replaces the stored folder unless it is empty
     * @param arguments the command that the next release continues with
     */
    public record Options(
            String binaries, boolean mayInstall, boolean force, boolean isUnattended, List<String> arguments) {}

    private final Options options;
    private final Steps steps;
    private final NodeFolder folder = NodePaths.MACHINE.node();
    private final NodeFolder.State state;
    private final NodeSettings settings;
    private final AppliedRelease applied = AppliedRelease.read();
    private final Map<String, Service> installed = new HashMap<>();
    private Instant nextRequest = Instant.EPOCH;
    private String obstacle = "";
    private String kubeletProblem = "";
    private boolean hasTurn;

    public NodeUpgrade(Options options, Steps steps) throws IOException {
        this.options = options;
        this.steps = steps;
        Host.services().installed().forEach(service -> installed.put(service.name(), service));
        this.state = folder.state()
                .filter(found ->
                        installed.containsKey(found.grant().runsPods() ? NodeServices.KUBELET : IngressProgram.NAME))
                .orElseThrow(() -> new StateMeshException(
                        ClusterErrors.BAD_OPTION,
                        "this machine has not joined a zone with control machines.",
                        "finish the join: statemesh node join FILE",
                        "on a control machine: statemesh zone upgrade --help"));
        this.settings = new NodeSettings("", options.binaries(), Map.of()).overStored();
    }

    /** Returns the exit code. An upgrade that {@code isContinued} has the turn and the package already. */
    public int run(boolean isContinued) throws IOException, InterruptedException {
        hasTurn = isContinued;
        try {
            UpgradeReport.Response zone = askZone();
            if (!options.binaries().isEmpty()) {
                installKubelet();
                settings.store();
            }
            Optional<Path> file = PackageSource.fetch(zone.release());
            if (file.isEmpty()) {
                apply(zone);
                return 0;
            }
            if (isContinued) {
                throw new IOException("the installed package is not the zone's release " + zone.release());
            }
            awaitTurn();
            steps.doing("package", "installing StateMesh " + zone.release());
            return UpgradeProcess.installAndContinue(file.get(), options.arguments());
        } catch (IOException | RuntimeException e) {
            applied.tell(hasTurn ? Step.FAIL : Step.BLOCK, UpgradeProcess.reason(e));
            throw e;
        }
    }

    private UpgradeReport.Response askZone() throws IOException {
        List<String> evidence = List.of();
        try {
            UpgradeReport.Response zone = applied.report(Step.POLL, "");
            if (!zone.release().isEmpty()) {
                return zone;
            }
        } catch (StateMeshException e) {
            if (!hasTurn && !e.code().equals(EnrollmentErrors.INVALID)) {
                throw e;
            }
            evidence = List.of(e.sentence());
        }
        if (hasTurn) {
            // The new package is installed, so its services must start even if the zone has become unavailable.
            return new UpgradeReport.Response(Releases.installed(), "", "", false, 0);
        }
        throw new StateMeshException(
                ClusterErrors.UPGRADE_REFUSED,
                "the control machines have not finished their upgrade, and no machine may be ahead of them.",
                evidence,
                List.of("run the command again when the zone's administrator has upgraded all of them"));
    }

    private void apply(UpgradeReport.Response zone) throws IOException, InterruptedException {
        Optional<Path> kubelet =
                state.grant().runsPods() ? Optional.of(chooseKubelet(zone.kubernetes())) : Optional.empty();
        AppliedRelease next = new AppliedRelease(
                zone.release(), kubelet.map(NodeSetup::version).orElse(""));
        if (!next.equals(applied) || hasTurn || zone.hasFailed()) {
            awaitTurn();
            try (MachineLock _ = MachineLock.take()) {
                if (kubelet.isPresent()) {
                    restartNode(kubelet.get());
                } else {
                    restartEdge();
                }
            }
        }
        AppliedRelease.record(next.kubernetes());
        steps.done(
                "upgrade",
                state.grant().name() + " runs StateMesh " + next.release()
                        + (kubelet.isEmpty() ? "" : " and kubelet " + next.kubernetes()));
        if (next.isBehind(zone)) {
            steps.warn("kubelet", kubeletProblem);
            next.tell(Step.BLOCK, kubeletProblem);
        }
    }

    /** Keeps the present kubelet unless the operator's source has a better one. */
    private Path chooseKubelet(String zone) throws IOException {
        Path present = Objects.requireNonNull(installed.get(NodeServices.KUBELET)).command().stream()
                .filter(word -> word.startsWith("/") && word.endsWith("/kubelet"))
                .map(Path::of)
                .findFirst()
                .orElseThrow();
        String running = NodeSetup.version(present);
        if (!follows(running, zone, zone)) {
            return present;
        }
        try {
            Path offered = installKubelet();
            String version = NodeSetup.version(offered);
            kubeletProblem =
                    "the zone runs Kubernetes " + zone + ", but this machine's source has kubelet " + version + ".";
            return follows(running, version, zone) ? offered : present;
        } catch (StateMeshException e) {
            kubeletProblem = UpgradeProcess.reason(e);
            return present;
        }
    }

    /** Returns whether the offered kubelet is newer than the running one, and not newer than the zone's API servers. */
    static boolean follows(String running, String offered, String zone) {
        return Releases.isOlder(running, offered) && !Releases.isOlder(zone, offered);
    }

    private Path installKubelet() throws IOException {
        Optional<Path> source =
                Optional.of(settings.binaries()).filter(path -> !path.isEmpty()).map(Path::of);
        if (source.isPresent() && options.isUnattended()) {
            UpgradeProcess.requireOwnedByRoot(source.get());
        }
        return new UpstreamInstaller(UpstreamInstaller.FOLDER, text -> steps.doing("binaries", text))
                .install(List.of("kubelet"), source)
                .resolve("kubelet");
    }

    private void awaitTurn() throws InterruptedException {
        if (!hasTurn && !options.force()) {
            steps.await("turn", this::requestTurn, "to restart without a turn, add --force");
        }
        hasTurn = true;
    }

    private Optional<String> requestTurn() {
        if (Instant.now().isAfter(nextRequest)) {
            int seconds = MIN_ASK_SECONDS;
            try {
                UpgradeReport.Response zone = applied.report(Step.START, "");
                obstacle = zone.obstacle();
                seconds = Math.clamp(zone.pollSeconds(), MIN_ASK_SECONDS, MAX_ASK_SECONDS);
            } catch (IOException | StateMeshException e) {
                obstacle = UpgradeProcess.reason(e);
            }
            nextRequest = Instant.now().plusSeconds(seconds);
        }
        return Optional.of(obstacle).filter(text -> !text.isEmpty());
    }

    /** Keeps the container runtime, whose upgrade can need a drain. */
    private void restartNode(Path kubelet) throws IOException, InterruptedException {
        RuntimeExecutables runtime =
                RuntimeExecutables.usedBy(List.copyOf(installed.values())).orElse(RuntimeExecutables.OF_DISTRIBUTION);
        NodeSetup.requirePackages(runtime, options.mayInstall(), steps);
        Capabilities hardware = Preflight.detect(Places.DATA, null, null);
        try (ClusterAccess access = ClusterAccess.enrolled(folder)) {
            NodeRecovery recovery = new NodeRecovery(state.grant(), access);
            NodeServices services = new NodeServices();
            NodeSetup setup = new NodeSetup(services, folder.state().orElseThrow(), steps);
            setup.startSharedProcess(settings, runtime);
            recovery.awaitHeartbeats(services, steps);
            setup.start(settings, kubelet, runtime, new Allocatable(hardware.cores() * 1000L, hardware.memoryBytes()));
            recovery.await(services, steps);
        }
    }

    /** The router comes first, because the restarted edge service would restart it at the same time. */
    private void restartEdge() throws IOException, InterruptedException {
        Host.requirePackages(MeshService.packages(), options.mayInstall(), text -> steps.doing("packages", text));
        EdgeMachine machine =
                EdgeMachine.fetch(NodePaths.MACHINE, folder.state().orElseThrow());
        new NodeServices()
                .start(Programs.configureEdge(machine, false).stream()
                        .filter(service -> service.name().equals(IngressProgram.NAME))
                        .toList());
        EdgeJoin.start(machine, steps);
    }
}
