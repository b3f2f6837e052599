// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.io.IOException;
import java.nio.file.Files;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.join.EnrollmentErrors;
import net.statemesh.join.client.EnrollmentClient;
import net.statemesh.join.client.LocalRoutes;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.join.client.NodeTrust;
import net.statemesh.join.protocol.Messages;
import net.statemesh.join.protocol.ZoneProfile;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.invitation.NodeInvitation;
import net.statemesh.launcher.preflight.Ports;
import net.statemesh.launcher.process.Command;
import net.statemesh.node.preflight.Check;

/** The checks of this machine that precede an enrollment. They change nothing. */
final class EnrollmentChecks {
    private EnrollmentChecks() {}

    /** Runs all checks, and returns the zone that would admit the machine. */
    static ZoneProfile run(NodeInvitation invitation, NodeFolder folder, EnrollmentClient client) throws IOException {
        requireSameZone(invitation, folder);
        folder.state().ifPresent(state -> requireSameKind(invitation, state));
        ZoneProfile zone = client.check(new Messages.Check(
                invitation.node(), invitation.token(), TowerKeys.nodeAddress().orElse("")));
        if (folder.state().isEmpty() && !Files.exists(Places.MEMBER) && !Files.exists(Places.EDGE)) {
            requireUnused(zone);
        }
        return zone;
    }

    static List<X509Certificate> authorities(NodeInvitation invitation, NodeFolder folder) throws IOException {
        return new NodeTrust(folder).forInvitation(invitation.authority().all());
    }

    static void requireSameKind(NodeInvitation invitation, NodeFolder.State state) {
        if (invitation.edge() == state.grant().runsPods()) {
            throw EnrollmentErrors.error(
                    JoinErrors.JOINED_OTHERWISE,
                    "this machine has enrolled as " + (invitation.edge() ? "a node" : "an edge machine")
                            + ", and the invitation is not for one.",
                    "leave first: statemesh node leave --force");
        }
    }

    /** Fails if the machine belongs to another zone, or has another name in this one. */
    static void requireSameZone(NodeInvitation invitation, NodeFolder folder) throws IOException {
        Membership.requireName(Membership.read(), invitation.zone(), invitation.node());

        if (authorities(invitation, folder).isEmpty() || Files.exists(Places.CLUSTER)) {
            throw EnrollmentErrors.error(
                    JoinErrors.JOINED_OTHERWISE,
                    "this machine has joined a different cluster from the one in the invitation.",
                    "leave it first: statemesh node leave",
                    "if the zone has rotated its CA without this machine: statemesh node trust FILE");
        }
        requireNoControlMachine();
    }

    static void requireNoControlMachine() {
        if (ControlMachine.isIn(new ZoneFolder(ControlMachine.FOLDER))) {
            throw EnrollmentErrors.error(
                    JoinErrors.JOINED_OTHERWISE,
                    "this is a control machine, which cannot also be a node or an edge machine.",
                    "run the command on another machine");
        }
    }

    /** Applies only before the first enrollment; afterwards the node's own services hold the ports and the routes. */
    static void requireUnused(ZoneProfile zone) {
        List<Check> checks =
                new ArrayList<>(MachineFitness.otherKubelet().stream().toList());
        if (Host.hasSystemd()) {
            MachineFitness.ownPackage().ifPresent(checks::add);
        }
        if (!Ports.isFree(NodeFolder.API_PORT)) {
            checks.add(MachineFitness.missing(
                    "port " + NodeFolder.API_PORT,
                    "taken",
                    "free",
                    "stop the process that listens on it; ss -ltnp shows it"));
        }
        MachineFitness.require(checks);
        LocalRoutes.requireNoOverlap(
                zone.addresses().range(), Command.run(List.of("ip", "-4", "route", "show", "table", "all")));
    }
}
