// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.client.KeyFile;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.join.client.EnrollmentClient;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.join.protocol.Allocatable;
import net.statemesh.join.protocol.Messages;
import net.statemesh.join.protocol.ZoneProfile;
import net.statemesh.launcher.folder.NodePaths;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.invitation.NodeInvitation;
import net.statemesh.launcher.mesh.MeshService;
import net.statemesh.launcher.program.EdgeMachine;
import net.statemesh.launcher.program.IngressProgram;
import net.statemesh.launcher.program.Programs;
import net.statemesh.launcher.upgrade.AppliedRelease;
import net.statemesh.machine.AtomicFile;
import net.statemesh.mesh.state.MeshFolder;

/** Makes this machine an edge machine. Every step can be repeated, so the same command resumes or repairs a join. */
public record EdgeJoin(NodeInvitation invitation, boolean installPackages, Steps steps) {
    /** Returns empty for a dry run, which ends after the checks. */
    public Optional<Joined> run(boolean dryRun) throws IOException, InterruptedException {
        try (MachineLock _ = MachineLock.take()) {
            NodeFolder folder = NodePaths.MACHINE.node();
            EnrollmentClient client = new EnrollmentClient(
                    invitation.servers(), EnrollmentChecks.authorities(invitation, folder), Clock.systemUTC());
            ZoneProfile zone = EnrollmentChecks.run(invitation, folder, client);
            steps.done("machine", "it can join " + zone.name() + " as the edge machine " + invitation.node());
            if (dryRun) {
                return Optional.empty();
            }
            Host.requirePackages(MeshService.packages(), installPackages, text -> steps.doing("packages", text));
            TowerKeys.makeFolder();
            SigningKey key = KeyFile.readOrMake(TowerKeys.NODE);
            EdgeMachine machine = EdgeMachine.fetch(NodePaths.MACHINE, enroll(folder, client, key));
            start(machine, steps);
            AppliedRelease.record("");
            client.publishEdge(machine.state().grant(), key);
            steps.done(
                    "router",
                    "serves the zone's applications at " + machine.profile().address());
            return Optional.of(
                    new Joined(zone.name(), invitation.node(), "", key.address().toString(), 0, ""));
        }
    }

    private NodeFolder.State enroll(NodeFolder folder, EnrollmentClient client, SigningKey key) throws IOException {
        folder.trust(EnrollmentChecks.authorities(invitation, folder));
        NodeRecords.write(Places.MEMBERSHIP, new Membership(invitation.zone(), invitation.node(), List.of(), ""));
        Files.createDirectories(Places.EDGE, PosixFilePermissions.asFileAttribute(AtomicFile.PROGRAM));
        Messages.Enroll request = new Messages.Enroll(
                invitation.node(),
                invitation.token(),
                folder.certificateRequest(),
                new MeshFolder(Places.MESH).ensureKey().base64(),
                Allocatable.LARGEST,
                Map.of());
        return folder.store(client.enroll(request, key), Instant.now());
    }

    static void start(EdgeMachine machine, Steps steps) throws IOException, InterruptedException {
        NodeServices services = new NodeServices();
        services.start(Programs.configureEdge(machine, true));
        services.awaitMesh(steps);
        steps.done("mesh", "connected as " + machine.state().grant().address());
        services.start(Programs.configureEdge(machine, false));
        steps.await(
                "router",
                () -> {
                    services.requireAlive();
                    return machine.routerProblem();
                },
                NodeServices.logCommand(IngressProgram.NAME));
    }
}
