// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.server;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import net.statemesh.api.SystemNames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.node.NodeGrant;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.CertificateRequest;
import net.statemesh.identity.PemFiles;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.join.EnrollmentErrors;
import net.statemesh.join.grant.EdgeMachines;
import net.statemesh.join.grant.GrantStore;
import net.statemesh.join.grant.MachineEntry;
import net.statemesh.join.protocol.EdgeProfile;
import net.statemesh.join.protocol.Messages;
import net.statemesh.join.protocol.NodeAssignment;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.TcpProbe;
import net.statemesh.mesh.membership.Grant;

/** The operations that only edge machines may use. {@link Enrollment} authenticates their requests. */
public final class EdgeEnrollment {
    private static final int MAX_NAMES = 2;

    private final GrantStore store;
    private final EdgeMachines machines;
    private final CertificateAuthority publicAuthority;
    private final Supplier<EdgeProfile.Secrets> secrets;

    public EdgeEnrollment(
            KubernetesClient client,
            CertificateAuthority publicAuthority,
            Supplier<EdgeProfile.Secrets> secrets,
            InstantSource clock) {
        this.store = new GrantStore(client);
        this.machines = new EdgeMachines(client, clock);
        this.publicAuthority = publicAuthority;
        this.secrets = secrets;
    }

    /** The machine has the permissions of a router and of a gateway, and none of a node. */
    static Subject subject(NodeAssignment grant) {
        return new Subject(
                "statemesh:edge:" + grant.name(),
                NodeGrant.EDGE_GROUP,
                SystemNames.INGRESS_GROUP,
                "statemesh:region",
                NodeGrant.ID_GROUP_PREFIX + grant.id());
    }

    /** Machines that joined together must not restart their routers together. */
    static Duration certificateLifetime(NodeAssignment grant) {
        return EdgeMachines.CERTIFICATE_LIFETIME.minusHours(
                Math.floorMod(Ipv4Range.of(grant.address()).first(), 24));
    }

    /** Only a published machine becomes a gateway candidate, so that a failed join affects no election. */
    EdgeProfile profile(MachineEntry entry) {
        EdgeProfile.Secrets all = secrets.get();
        EdgeProfile.Secrets shared = machines.isPublished(entry) ? all : new EdgeProfile.Secrets(all.routers(), "", "");
        Grant grant = entry.grant().orElseThrow();
        if (!shared.region().isEmpty() && !grant.gateway()) {
            store.save(entry.with(grant.asGateway()));
        }
        Map<String, String> settings = new HashMap<>(machines.settings().getData());
        settings.remove("acmeRoots"); // It can be larger than a message, and only the master uses it.
        return new EdgeProfile(
                entry.edgeAddress().orElseThrow(),
                settings,
                PemFiles.text(List.of(publicAuthority.certificate())),
                shared);
    }

    /** The first edge machine receives all traffic, so a wrong address or a closed port must not reach DNS. */
    void publish(MachineEntry entry) {
        String address = entry.edgeAddress().orElseThrow();
        int port = ZoneSettings.from(machines.settings()).httpsPort();
        if (!TcpProbe.accepts(address, port)) {
            throw EnrollmentErrors.error(
                    EnrollmentErrors.INVALID,
                    "the zone cannot connect to TCP port " + port + " of " + address + ", so it has not added "
                            + entry.name() + " to its DNS.",
                    "open the port in the machine's firewall, then run the command again",
                    "if the address is wrong, run 'statemesh node leave' and ask for a new invitation");
        }
        machines.publish(entry.name());
    }

    /** The CA's name constraints confine the certificate to the zone's domains. */
    Messages.SignedHost sign(CertificateRequest request) {
        AlternativeNames names = request.names();
        if (names.dnsNames().isEmpty()
                || names.dnsNames().size() > MAX_NAMES
                || !names.addresses().isEmpty()) {
            throw EnrollmentErrors.invalid(
                    "the list of names", names, "1 to " + MAX_NAMES + " DNS names and no address");
        }
        return new Messages.SignedHost(PemFiles.text(List.of(publicAuthority.sign(
                request,
                new Subject("StateMesh edge", "StateMesh"),
                names,
                Usage.SERVER,
                EdgeMachines.CERTIFICATE_LIFETIME))));
    }
}
