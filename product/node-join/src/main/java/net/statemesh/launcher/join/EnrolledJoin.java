// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.Quantities;
import net.statemesh.api.node.OperatorSettings;
import net.statemesh.api.node.RuntimeVersions;
import net.statemesh.client.KeyFile;
import net.statemesh.client.ZoneElection;
import net.statemesh.cluster.upstream.UpstreamInstaller;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.join.client.EnrollmentClient;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.join.protocol.Allocatable;
import net.statemesh.join.protocol.Messages;
import net.statemesh.join.protocol.ZoneProfile;
import net.statemesh.launcher.containerd.RuntimeExecutables;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.invitation.NodeInvitation;
import net.statemesh.launcher.program.Placement;
import net.statemesh.launcher.upgrade.AppliedRelease;
import net.statemesh.mesh.state.MeshFolder;
import net.statemesh.node.preflight.Capabilities;
import net.statemesh.node.preflight.Check.Verdict;
import net.statemesh.node.preflight.Preflight;
import net.statemesh.node.registration.NodeDescription;
import net.statemesh.tower.Operator;

/** Joins this machine with an invitation of format 2. Every step can be repeated, so the same command resumes or repairs a join. */
public final class EnrolledJoin {

    /**
     * The options of {@code node join}.
     *
     * @param limit the most that the operator offers
     */
    public record Options(
            Optional<Path> operatorKey, boolean installPackages, Allocatable limit, NodeSettings settings) {}

    record Executables(Path kubelet, RuntimeExecutables runtime) {}

    private final NodeInvitation invitation;
    private final Options options;
    private final Steps steps;
    private final NodeFolder folder = new NodeFolder(Places.NODE);
    private final NodeServices services = new NodeServices();

    public EnrolledJoin(NodeInvitation invitation, Options options, Steps steps) {
        this.invitation = invitation;
        this.options = options;
        this.steps = steps;
    }

    /** Returns empty for a dry run, which ends after the checks. */
    public Optional<Joined> run(boolean dryRun) throws IOException, InterruptedException {
        try (MachineLock _ = MachineLock.take()) {
            Optional<SigningKey> operatorKey = options.operatorKey().map(KeyFile::read);
            Capabilities hardware = Preflight.detect(Places.DATA, null, null);
            Allocatable machine = new Allocatable(hardware.cores() * 1000L, hardware.memoryBytes());
            Allocatable offer = KubeletConfiguration.available(machine).limitedTo(options.limit());
            EnrollmentClient client = new EnrollmentClient(
                    invitation.servers(), EnrollmentChecks.authorities(invitation, folder), Clock.systemUTC());
            ZoneProfile zone = check(client);
            if (dryRun) {
                return Optional.empty();
            }
            NodeSettings settings = options.settings().overStored();
            Executables executables = install(options, settings, steps);
            RuntimeVersions versions =
                    RuntimeExecutables.versionsOn(executables.runtime().searchPath());
            NodeFolder.State state = enroll(client, zone, offer, hardware, versions);
            versions.problem().ifPresent(problem -> steps.warn("runtime", problem));
            settings.store();
            Files.deleteIfExists(EnrolledLeave.DRAINED);
            Placement.EnrolledNode node = new NodeSetup(services, state, steps)
                    .start(settings, executables.kubelet(), executables.runtime(), machine);
            AppliedRelease.record(NodeSetup.version(executables.kubelet()));
            SettingsWarnings.report(new OperatorSettings(settings.operator()), state, steps);
            return Optional.of(registerTower(zone, node, operatorKey));
        }
    }

    private ZoneProfile check(EnrollmentClient client) throws IOException {
        ZoneProfile zone = EnrollmentChecks.run(invitation, folder, client);
        Preflight.run(Places.DATA).stream()
                .filter(check -> check.verdict() == Verdict.BELOW_MINIMUM)
                .forEach(check -> steps.warn("machine", MachineFitness.spoken(check)));
        steps.done("machine", "it can join " + zone.name() + " as " + invitation.node());
        return zone;
    }

    /** Precedes the enrollment, so that a failed download leaves the invitation unused and locks no bond. */
    static Executables install(Options options, NodeSettings settings, Steps steps) throws IOException {
        Optional<Path> binaries =
                Optional.of(settings.binaries()).filter(path -> !path.isEmpty()).map(Path::of);
        UpstreamInstaller installer =
                new UpstreamInstaller(UpstreamInstaller.FOLDER, text -> steps.doing("binaries", text));
        // Running pods may not survive the step from the distribution's containerd, so the operator must ask for it.
        boolean keepsRuntime = options.settings().binaries().isEmpty()
                && RuntimeExecutables.usedBy(Host.services().installed())
                        .filter(RuntimeExecutables.OF_DISTRIBUTION::equals)
                        .isPresent();
        // The machines of a local zone use their host's runtime.
        RuntimeExecutables runtime = keepsRuntime
                ? RuntimeExecutables.OF_DISTRIBUTION
                : RuntimeExecutables.install(
                        installer, binaries, settings.cgroupRoot().isEmpty());
        NodeSetup.requirePackages(runtime, options.installPackages(), steps);
        return new Executables(installer.install(List.of("kubelet"), binaries).resolve("kubelet"), runtime);
    }

    /** The keys are on disk before the request is sent, because only the same node key can repeat it. */
    private NodeFolder.State enroll(
            EnrollmentClient client,
            ZoneProfile zone,
            Allocatable offer,
            Capabilities hardware,
            RuntimeVersions runtime)
            throws IOException {
        TowerKeys.makeFolder();
        SigningKey nodeKey = KeyFile.readOrMake(TowerKeys.NODE);
        folder.trust(EnrollmentChecks.authorities(invitation, folder));
        recordMembership(
                zone, TowerKeys.operator().map(key -> key.address().toString()).orElse(""));
        Map<String, String> description = new HashMap<>(NodeDescription.hardwareLabels(hardware));
        description.putAll(runtime.byProgram());
        Messages.Enroll request = new Messages.Enroll(
                invitation.node(),
                invitation.token(),
                folder.certificateRequest(),
                new MeshFolder(Places.MESH).ensureKey().base64(),
                offer,
                description);
        NodeFolder.State state = folder.store(client.enroll(request, nodeKey), Instant.now());
        EnrollmentChecks.requireSameKind(invitation, state);
        Allocatable granted = state.grant().allocatable();
        steps.done(
                "enrolled",
                "pod range " + state.grant().podRange() + " · " + Quantities.ofCpuMillis(granted.cpuMillis())
                        + " CPU · " + (granted.memoryBytes() >> 20) + " MiB");
        if (!granted.equals(offer)) {
            steps.warn(
                    "enrolled",
                    "the grant differs from this machine's offer; a change needs a new invitation or application");
        }
        return state;
    }

    /** Comes last, because the zone's own chain is reached through the mesh. */
    private Joined registerTower(ZoneProfile zone, Placement.EnrolledNode node, Optional<SigningKey> operatorKey)
            throws IOException, InterruptedException {
        String nodeKey = TowerKeys.nodeAddress().orElseThrow();
        if (zone.rpc().isEmpty()) {
            steps.done("tower", "none is needed, because the zone has no elections");
            return new Joined(zone.name(), invitation.node(), "", nodeKey, 0, "");
        }
        TowerSeat tower = new TowerSeat(zone.name(), invitation.node(), zone.rpc(), steps);
        HostTower service = new HostTower(services, node);
        tower.check(operatorKey);
        Operator operator = tower.keys(operatorKey, service);
        recordMembership(zone, operator.address().toString());
        tower.take(operator, service);
        EarningsNote.save(Membership.read().orElseThrow(), steps);
        ZoneElection.Chance election = tower.firstElection(operator, service);
        return new Joined(
                zone.name(),
                invitation.node(),
                operator.address().toString(),
                nodeKey,
                election.epoch(),
                election.time().toString());
    }

    private void recordMembership(ZoneProfile zone, String operator) {
        NodeRecords.write(Places.MEMBERSHIP, new Membership(zone.name(), invitation.node(), zone.rpc(), operator));
    }
}
