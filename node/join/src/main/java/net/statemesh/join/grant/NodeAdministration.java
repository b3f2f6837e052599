// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.grant;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.UnaryOperator;
import net.statemesh.api.node.TrustTier;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.join.EnrollmentErrors;
import net.statemesh.join.protocol.NodeNames;

/** Invites nodes, vouches for them, and revokes them. */
public final class NodeAdministration {
    /** For this long, a machine can still learn that it was revoked or that its invitation expired. */
    private static final Duration RETENTION = Duration.ofDays(30);

    /** Shorter, because anyone can leave such entries behind. It outlasts their certificates. */
    private static final Duration APPLICATION_RETENTION = Duration.ofDays(2);

    private final KubernetesClient client;
    private final GrantStore store;
    private final InstantSource clock;

    public NodeAdministration(KubernetesClient client, InstantSource clock) {
        this.client = client;
        this.store = new GrantStore(client);
        this.clock = clock;
    }

    /** Whether the zone runs the enrollment service. */
    public boolean isAvailable() {
        return client.namespaces().withName(GrantRoles.NAMESPACE).get() != null;
    }

    /**
     * Stores an invitation, replacing an unused or revoked entry. Throws if the name is taken or reserved for another
     * key.
     */
    public void invite(String name, NodeTerms terms) {
        invite(name, terms, UnaryOperator.identity());
    }

    void invite(String name, NodeTerms terms, UnaryOperator<MachineEntry> marked) {
        NodeNames.require(name);
        MachineEntry _ = GrantStore.retryOnConflict(() -> {
            MachineEntry entry = store.find(name).orElseGet(() -> MachineEntry.named(name));
            if (isMember(entry) || client.nodes().withName(name).get() != null) {
                throw EnrollmentErrors.error(
                        EnrollmentErrors.NAME_TAKEN,
                        "the zone already has a machine named '" + name + "'.",
                        "choose another name",
                        (entry.edgeAddress().isPresent()
                                        ? "or remove it: statemesh zone edge remove "
                                        : "or remove that node: statemesh node revoke ")
                                + name);
            }
            requireNoEdgeCertificate(entry);
            entry.terms().ifPresent(before -> requireReusable(name, before, terms));
            return store.save(marked.apply(entry.emptied())
                    .with(terms.withKeyReservedUntil(
                            entry.terms().map(NodeTerms::keyReservedUntil).orElse(Instant.EPOCH))));
        });
    }

    /**
     * Revokes an invitation or a grant, which removes the node from the mesh. Then deletes its Node and its pods,
     * through which its certificate could read Secrets. Repeating the call completes an interrupted one.
     */
    public void revoke(String name, String reason) {
        end(name, entry -> (entry.revocation().isPresent() ? entry : revoked(entry, reason)).withMayReturn(false));
    }

    /** Revokes a node at its own request. Unless the administrator has also revoked it, it may apply again. */
    public void leave(String name) {
        end(name, entry -> released(entry, "its operator left the zone"));
    }

    /** Revokes a node that may apply again. Fails with a conflict if its entry has changed. */
    void release(MachineEntry seen, String reason) {
        cleanUp(store.save(released(seen, reason)));
    }

    /** Moves an enrolled node to the highest tier. Repeating the call completes an interrupted one. */
    public void vouch(String name) {
        NodeNames.require(name);
        Node _ = GrantStore.retryOnConflict(() -> {
            Optional<MachineEntry> entry = store.find(name)
                    .filter(found -> isMember(found)
                            && found.grant().isPresent()
                            && found.terms().isPresent());
            Node node = client.nodes().withName(name).get();
            if (entry.isEmpty() || node == null) {
                throw EnrollmentErrors.error(
                        EnrollmentErrors.UNKNOWN_NODE,
                        "the zone has no enrolled node named '" + name + "'.",
                        "statemesh node list");
            }
            store.save(entry.get().with(entry.get().terms().orElseThrow().vouchedFor()));
            return client.resource(node.edit()
                            .editMetadata()
                            .addToLabels(TrustTier.LABEL, TrustTier.VOUCHED.word())
                            .endMetadata()
                            .editSpec()
                            .removeMatchingFromTaints(taint -> TrustTier.TAINT.equals(taint.getKey()))
                            .endSpec()
                            .build())
                    .update();
        });
    }

    private MachineEntry released(MachineEntry entry, String reason) {
        return entry.revocation().isPresent() ? entry : revoked(entry, reason).withMayReturn(true);
    }

    private void end(String name, UnaryOperator<MachineEntry> ending) {
        NodeNames.require(name);
        MachineEntry ended = GrantStore.retryOnConflict(() -> {
            MachineEntry entry = store.find(name)
                    .filter(found -> found.terms().isPresent())
                    .orElseThrow(() -> EnrollmentErrors.error(
                            EnrollmentErrors.UNKNOWN_NODE,
                            "the zone has neither invited nor enrolled a node named '" + name + "'.",
                            "statemesh node list",
                            "in a zone that was not built by 'statemesh zone create': kubectl delete node " + name));
            MachineEntry next = ending.apply(entry);
            return next.equals(entry) ? entry : store.save(next);
        });
        cleanUp(ended);
    }

    private void cleanUp(MachineEntry ended) {
        String name = ended.name();
        new ReleaseStore(client).remove(name);
        Turn.ofNodes(client, clock).release(name);
        Turn.ofUnvouchedNodes(client, clock).release(name);
        if (ended.edgeAddress().isPresent()) {
            new EdgeMachines(client, clock).unpublishRevoked();
            return;
        }
        client.nodes().withName(name).delete();
        for (Pod pod : client.pods()
                .inAnyNamespace()
                .withField("spec.nodeName", name)
                .list()
                .getItems()) {
            client.resource(pod).withGracePeriod(0).delete();
        }
    }

    /**
     * Deletes entries that were revoked or expired unused over {@link #RETENTION} ago, which releases their addresses.
     * The entry of an applicant that the administrator revoked stays, because it records the ban.
     */
    public void prune() {
        store.entries().list().getItems().stream()
                .map(MachineEntry::new)
                .filter(entry -> !isMember(entry) && !(entry.application().isPresent() && entry.isBanned()))
                .filter(entry -> entry.revocation()
                        .map(MachineEntry.Revocation::time)
                        .or(() -> entry.terms().map(NodeTerms::expires))
                        .filter(clock.instant().minus(entry.isVouched() ? RETENTION : APPLICATION_RETENTION)::isAfter)
                        .isPresent())
                .forEach(store::delete);
    }

    private MachineEntry revoked(MachineEntry entry, String reason) {
        Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        MachineEntry revoked = entry.with(new MachineEntry.Revocation(now, reason));
        Instant lastExpiry = now.plus(NodeTerms.CERTIFICATE_LIFETIME).plus(CertificateAuthority.BACKDATED);
        return entry.grant().isEmpty()
                ? revoked
                : revoked.with(entry.terms().orElseThrow().withKeyReservedUntil(lastExpiry));
    }

    /**
     * Kubernetes cannot revoke a certificate, so the previous machine could act as the new one until its certificate
     * expires.
     */
    private void requireReusable(String name, NodeTerms before, NodeTerms wanted) {
        if (clock.instant().isBefore(before.keyReservedUntil()) && !before.hasKey(wanted.nodeKey())) {
            throw EnrollmentErrors.error(
                    EnrollmentErrors.NAME_TAKEN,
                    "the previous machine named '" + name + "' can have a valid certificate until "
                            + before.keyReservedUntil() + ".",
                    "choose another name, or wait until then",
                    "to invite the same machine again, add: --node-key " + before.nodeKey());
        }
    }

    /** A new invitation would end the revocation, so even the same machine must wait. */
    private void requireNoEdgeCertificate(MachineEntry entry) {
        entry.revocation()
                .filter(_ -> entry.edgeAddress().isPresent() && entry.grant().isPresent())
                .map(revocation -> revocation
                        .time()
                        .plus(EdgeMachines.CERTIFICATE_LIFETIME)
                        .plus(CertificateAuthority.BACKDATED))
                .filter(clock.instant()::isBefore)
                .ifPresent(expiry -> {
                    throw EnrollmentErrors.error(
                            EnrollmentErrors.NAME_TAKEN,
                            "the name '" + entry.name() + "' belongs to a removed edge machine until " + expiry + ".",
                            "choose another name");
                });
    }

    private static boolean isMember(MachineEntry entry) {
        return entry.revocation().isEmpty()
                && (entry.grant().isPresent()
                        || entry.terms().filter(NodeTerms::used).isPresent());
    }
}
