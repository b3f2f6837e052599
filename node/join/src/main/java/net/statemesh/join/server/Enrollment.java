// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.server;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.NodeGrant;
import net.statemesh.api.node.OpenTerms;
import net.statemesh.api.node.TrustTier;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.daemon.Daemon;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.CertificateRequest;
import net.statemesh.identity.PemFiles;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.join.EnrollmentErrors;
import net.statemesh.join.grant.Applications;
import net.statemesh.join.grant.Bonds;
import net.statemesh.join.grant.GrantStore;
import net.statemesh.join.grant.MachineEntry;
import net.statemesh.join.grant.MeshGrants;
import net.statemesh.join.grant.NodeAdministration;
import net.statemesh.join.grant.NodeTerms;
import net.statemesh.join.grant.NodeWebhooks;
import net.statemesh.join.protocol.EnrollmentJson;
import net.statemesh.join.protocol.Messages;
import net.statemesh.join.protocol.NodeAssignment;
import net.statemesh.join.protocol.NodeNames;
import net.statemesh.join.protocol.SignedRequest;
import net.statemesh.join.protocol.UpgradeReport;
import net.statemesh.join.protocol.ZoneProfile;
import net.statemesh.mesh.Mesh;
import net.statemesh.mesh.membership.Endpoint;
import net.statemesh.mesh.membership.Grant;
import net.statemesh.mesh.membership.MemberRole;
import net.statemesh.mesh.membership.WireGuardKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread-safe operations of the enrollment service. Only rate limits are local state, so any control machine can
 * continue what another began.
 */
public final class Enrollment {
    private static final Logger LOG = LoggerFactory.getLogger(Enrollment.class);

    private final KubernetesClient client;
    private final GrantStore store;
    private final EnrollmentAuthorities authorities;
    private final Supplier<ZoneProfile> zone;
    private final InstantSource clock;
    private final Optional<EdgeEnrollment> edges;
    private final Applications applications;
    private final ZoneOffer offer;
    private final RequestLimits limits = new RequestLimits();
    private volatile Set<String> memberKeys = Set.of();

    public Enrollment(
            KubernetesClient client, CertificateAuthority authority, Supplier<ZoneProfile> zone, InstantSource clock) {
        this(client, authority, zone, clock, Optional.empty());
    }

    public Enrollment(
            KubernetesClient client,
            CertificateAuthority authority,
            Supplier<ZoneProfile> zone,
            InstantSource clock,
            Optional<EdgeEnrollment> edges) {
        this(client, EnrollmentAuthorities.of(authority), zone, clock, edges);
    }

    public Enrollment(
            KubernetesClient client,
            EnrollmentAuthorities authorities,
            Supplier<ZoneProfile> zone,
            InstantSource clock,
            Optional<EdgeEnrollment> edges) {
        this(client, authorities, zone, clock, edges, _ -> {
            throw Applications.closed();
        });
    }

    public Enrollment(
            KubernetesClient client,
            EnrollmentAuthorities authorities,
            Supplier<ZoneProfile> zone,
            InstantSource clock,
            Optional<EdgeEnrollment> edges,
            Bonds bonds) {
        this.applications = new Applications(client, bonds, clock);
        this.offer = new ZoneOffer(client);
        this.edges = edges;
        this.client = client;
        this.store = new GrantStore(client);
        this.authorities = authorities;
        this.zone = zone;
        this.clock = clock;
    }

    /**
     * Follows the zone's grants until the result is closed, and passes on the certificate groups of the revoked ones
     * after each change.
     */
    public Daemon followGrants(Consumer<Set<String>> revokedGroups) {
        return MeshGrants.watch(store, membership -> {
            memberKeys = membership.grants().stream().map(Grant::identityKey).collect(Collectors.toSet());
            revokedGroups.accept(GrantStore.revokedGroups(membership));
        });
    }

    /**
     * Counts a request against its sender's limit. A member is counted by its key, because its pods send from the same
     * address.
     */
    void admit(InetAddress source, String path, String body) {
        String key = signer(path, body);
        limits.take(!key.isEmpty() && memberKeys.contains(key) ? key : RequestLimits.network(source), clock.instant());
    }

    private String signer(String path, String body) {
        try {
            return EnrollmentJson.read(body, SignedRequest.class)
                    .signer(path, authorities.trusted().getFirst());
        } catch (IOException | IllegalArgumentException | StateMeshException _) {
            return "";
        }
    }

    /** Handles one request. An IOException means that it is malformed. */
    Record handle(InetAddress source, String path, String body) throws IOException {
        if (path.equals(Messages.Inquiry.PATH)) {
            return inquire(EnrollmentJson.read(body, Messages.Inquiry.class), source);
        }
        if (path.equals(Messages.Check.PATH)) {
            return check(EnrollmentJson.read(body, Messages.Check.class));
        }
        SignedRequest signed = EnrollmentJson.read(body, SignedRequest.class);
        String nodeKey = signed.signer(path, authorities.trusted().getFirst());
        return switch (path) {
            case Messages.Apply.PATH ->
                apply(EnrollmentJson.read(signed.payload(), Messages.Apply.class), nodeKey, source);
            case Messages.Enroll.PATH -> enroll(EnrollmentJson.read(signed.payload(), Messages.Enroll.class), nodeKey);
            case Messages.Renew.PATH -> renew(EnrollmentJson.read(signed.payload(), Messages.Renew.class), nodeKey);
            case Messages.Trust.PATH -> trust(EnrollmentJson.read(signed.payload(), Messages.Trust.class), nodeKey);
            case Messages.Leave.PATH -> leave(EnrollmentJson.read(signed.payload(), Messages.Leave.class), nodeKey);
            case UpgradeReport.PATH -> upgrade(EnrollmentJson.read(signed.payload(), UpgradeReport.class), nodeKey);
            case Messages.Alerts.PATH ->
                setWebhook(EnrollmentJson.read(signed.payload(), Messages.Alerts.class), nodeKey);
            case Messages.Edge.PROFILE_PATH, Messages.Edge.PUBLISH_PATH, Messages.SignHost.PATH ->
                handleEdge(path, signed.payload(), nodeKey);
            default -> throw new IOException("this version has no such operation");
        };
    }

    private Record handleEdge(String path, String payload, String nodeKey) throws IOException {
        Messages.Edge sender = EnrollmentJson.read(payload, Messages.Edge.class);
        MachineEntry entry = EnrollmentRules.requireHolder(find(sender.name()), sender.grantId(), nodeKey);
        EnrollmentRules.requireNotRevoked(entry);
        EdgeEnrollment edge = edges.filter(_ -> entry.edgeAddress().isPresent())
                .orElseThrow(() -> EnrollmentErrors.error(
                        EnrollmentErrors.OTHER_KEY,
                        entry.name() + " was not invited as an edge machine.",
                        "statemesh zone edge invite --help"));
        return switch (path) {
            case Messages.Edge.PROFILE_PATH -> edge.profile(entry);
            case Messages.SignHost.PATH ->
                edge.sign(CertificateRequest.parse(
                        EnrollmentJson.read(payload, Messages.SignHost.class).certificateRequest()));
            default -> {
                edge.publish(entry);
                yield sender;
            }
        };
    }

    private Messages.Terms inquire(Messages.Inquiry request, InetAddress source) {
        OpenTerms terms = offer.terms();
        ZoneProfile profile = zone.get();
        if (!request.owner().isEmpty()) {
            applications.check(
                    new Applications.Request(request.name(), request.nodeKey(), request.owner(), source),
                    terms,
                    profile.addresses());
        }
        return new Messages.Terms(
                profile,
                PemFiles.text(authorities.trusted()),
                terms,
                offer.prices(),
                offer.utilization(clock.instant()),
                clock.instant());
    }

    private Messages.Invited apply(Messages.Apply request, String nodeKey, InetAddress source) {
        return applications.accept(
                new Applications.Request(request.name(), nodeKey, request.owner(), source),
                offer.terms(),
                zone.get().addresses());
    }

    private Messages.Checked check(Messages.Check request) {
        EnrollmentRules.requireInvited(find(request.name()), request.token(), request.nodeKey(), clock.instant());
        return new Messages.Checked(zone.get(), clock.instant());
    }

    private Messages.Enrolled enroll(Messages.Enroll request, String nodeKey) {
        return GrantStore.retryOnConflict(() -> {
            MachineEntry entry =
                    EnrollmentRules.requireInvited(find(request.name()), request.token(), nodeKey, clock.instant());
            RuntimeAdmission.check(client, entry, request);
            if (entry.grant().isEmpty()) {
                applications.requireBond(entry);
            }
            CertificateRequest tlsKey = CertificateRequest.parse(request.certificateRequest());
            WireGuardKey meshKey = new WireGuardKey(request.wireGuardKey());
            store.requireUnused(meshKey, entry.name());
            NodeTerms terms = entry.terms().orElseThrow();
            MachineEntry bound = terms.used()
                    ? entry
                    : store.save(entry.with(terms.usedBy(nodeKey, request.offer(), request.hardware())));
            // A grant keeps its WireGuard key, because a replayed request would otherwise undo a rotation.
            return issue(bound.grant().isPresent() ? bound : store.save(bound.with(register(bound, meshKey))), tlsKey);
        });
    }

    /**
     * Creates the Node before the grant is stored, and never afterwards: a machine cannot bring back a Node that was
     * deleted.
     */
    private Grant register(MachineEntry entry, WireGuardKey meshKey) {
        NodeTerms terms = entry.terms().orElseThrow();
        ZoneProfile profile = zone.get();
        ZoneAddresses addresses = profile.addresses();
        int slot = store.claimSlot(entry, addresses);
        if (entry.edgeAddress().isPresent()) {
            LOG.info("event=edge-enrolled machine={} key={}", entry.name(), terms.nodeKey());
            return new Grant(
                    terms.id(),
                    entry.name(),
                    terms.nodeKey(),
                    meshKey,
                    addresses.edgeAddress(slot),
                    null,
                    MemberRole.NODE,
                    new Endpoint(entry.edgeAddress().get(), Mesh.DEFAULT_PORT));
        }
        Grant grant = new Grant(
                terms.id(),
                entry.name(),
                terms.nodeKey(),
                meshKey,
                addresses.nodeAddress(slot),
                addresses.podRange(slot),
                MemberRole.NODE,
                null);
        NodeAssignment granted = describe(grant, terms);
        Node existing = client.nodes().withName(entry.name()).get();
        if (existing == null) {
            client.resource(GrantedNode.of(granted, terms, profile.name())).create();
        } else if (!GrantedNode.belongsTo(existing, granted)) {
            throw EnrollmentErrors.error(
                    EnrollmentErrors.NAME_TAKEN,
                    "the zone has another Node named '" + entry.name() + "'.",
                    EnrollmentRules.ASK_AGAIN);
        }
        LOG.info("event=node-enrolled node={} key={} address={}", entry.name(), terms.nodeKey(), grant.address());
        return grant;
    }

    private Messages.Enrolled renew(Messages.Renew request, String nodeKey) {
        MachineEntry entry = EnrollmentRules.requireHolder(find(request.name()), request.grantId(), nodeKey);
        EnrollmentRules.requireNotRevoked(entry);
        return issue(entry, CertificateRequest.parse(request.certificateRequest()));
    }

    private Messages.Trusted trust(Messages.Trust request, String nodeKey) {
        MachineEntry entry = EnrollmentRules.requireHolder(find(request.name()), request.grantId(), nodeKey);
        EnrollmentRules.requireNotRevoked(entry);
        return authorities.answer(client, entry, request.digest());
    }

    private Messages.Alerts setWebhook(Messages.Alerts request, String nodeKey) {
        MachineEntry entry = EnrollmentRules.requireHolder(find(request.name()), request.grantId(), nodeKey);
        EnrollmentRules.requireNotRevoked(entry);
        new NodeWebhooks(client).set(entry, request.webhook());
        return new Messages.Alerts(request.name(), request.grantId(), "");
    }

    private UpgradeReport.Response upgrade(UpgradeReport report, String nodeKey) {
        MachineEntry entry = EnrollmentRules.requireHolder(find(report.name()), report.grantId(), nodeKey);
        EnrollmentRules.requireNotRevoked(entry);
        return new UpgradeTurns(client, clock, entry.isVouched()).handle(entry, report, memberKeys.size());
    }

    private Messages.Leave leave(Messages.Leave request, String nodeKey) {
        EnrollmentRules.requireHolder(find(request.name()), request.grantId(), nodeKey);
        new NodeAdministration(client, clock).leave(request.name());
        LOG.info("event=node-left node={}", request.name());
        return request;
    }

    /**
     * The serving certificate names only the mesh address, so that it cannot stand for any other server of the zone.
     */
    private Messages.Enrolled issue(MachineEntry entry, CertificateRequest tlsKey) {
        NodeAssignment grant =
                describe(entry.grant().orElseThrow(), entry.terms().orElseThrow());
        if (entry.edgeAddress().isPresent()) {
            return issue(grant, tlsKey, EdgeEnrollment.subject(grant), EdgeEnrollment.certificateLifetime(grant));
        }
        if (!GrantedNode.belongsTo(client.nodes().withName(grant.name()).get(), grant)) {
            throw EnrollmentErrors.error(
                    EnrollmentErrors.REVOKED,
                    "the Node " + grant.name() + " was deleted.",
                    "statemesh node leave --force",
                    EnrollmentRules.ASK_AGAIN);
        }
        List<String> groups = new ArrayList<>(List.of("system:nodes"));
        groups.addAll(NodeGrant.groups(grant.address(), grant.podRange()));
        groups.add(NodeGrant.ID_GROUP_PREFIX + grant.id());
        if (!entry.isVouched()) {
            groups.add(TrustTier.UNVOUCHED_GROUP);
        }
        return issue(grant, tlsKey, new Subject("system:node:" + grant.name(), groups), NodeTerms.CERTIFICATE_LIFETIME);
    }

    private Messages.Enrolled issue(
            NodeAssignment grant, CertificateRequest tlsKey, Subject subject, Duration lifetime) {
        AlternativeNames address = new AlternativeNames(List.of(), List.of(InetAddress.ofLiteral(grant.address())));
        return new Messages.Enrolled(
                zone.get(),
                grant,
                sign(tlsKey, subject, AlternativeNames.NONE, Usage.CLIENT, lifetime),
                sign(tlsKey, subject, address, Usage.SERVER, lifetime));
    }

    private String sign(
            CertificateRequest key, Subject subject, AlternativeNames names, Usage usage, Duration lifetime) {
        return PemFiles.text(List.of(authorities.issuer().sign(key, subject, names, usage, lifetime)));
    }

    private Optional<MachineEntry> find(String name) {
        return store.find(NodeNames.require(name));
    }

    private static NodeAssignment describe(Grant grant, NodeTerms terms) {
        return new NodeAssignment(
                grant.id(),
                grant.name(),
                grant.address().toString(),
                Objects.toString(grant.podRange(), ""),
                terms.allocatable());
    }
}
