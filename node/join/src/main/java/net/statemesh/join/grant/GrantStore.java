// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.grant;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ConfigMapList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.FilterWatchListDeletable;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.net.HttpURLConnection;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import net.statemesh.api.node.NodeGrant;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.daemon.Retry;
import net.statemesh.join.EnrollmentErrors;
import net.statemesh.mesh.membership.Grant;
import net.statemesh.mesh.membership.Membership;
import net.statemesh.mesh.membership.WireGuardKey;

/** Reads and writes the entries of machines. Several control machines may use it at the same time. */
public final class GrantStore {
    private static final int MAX_ATTEMPTS = 20;
    private static final Retry ON_CONFLICT = new Retry(
            MAX_ATTEMPTS,
            e -> e instanceof KubernetesClientException refusal
                    && refusal.getCode() == HttpURLConnection.HTTP_CONFLICT);

    private final KubernetesClient client;

    public GrantStore(KubernetesClient client) {
        this.client = client;
    }

    /** Repeats work that lost a compare-and-set. The work must read again what it changes. */
    public static <T> T retryOnConflict(Supplier<T> work) {
        return ON_CONFLICT.call(work::get);
    }

    public Optional<MachineEntry> find(String name) {
        return Optional.ofNullable(configMaps().withName(name).get()).map(MachineEntry::new);
    }

    /** Fails with a conflict if the entry has changed since it was read. */
    public MachineEntry save(MachineEntry entry) {
        Resource<ConfigMap> resource = configMaps().resource(entry.stored());
        return new MachineEntry(
                entry.stored().getMetadata().getResourceVersion() == null ? resource.create() : resource.update());
    }

    /** Publishes the grant of a control machine. An existing grant for the same address keeps its ID. */
    public void putControl(Grant grant) {
        MachineEntry _ = retryOnConflict(() -> {
            MachineEntry entry = find(grant.name()).orElseGet(() -> MachineEntry.named(grant.name()));
            if (entry.terms().isPresent()) {
                throw EnrollmentErrors.error(
                        EnrollmentErrors.NAME_TAKEN,
                        "the zone has a node named '" + grant.name() + "'.",
                        "choose another name for the control machine");
            }
            String id = entry.grant()
                    .filter(before -> before.address().equals(grant.address()))
                    .orElse(grant)
                    .id();
            return save(entry.with(new Grant(
                    id,
                    grant.name(),
                    grant.identityKey(),
                    grant.wireGuardKey(),
                    grant.address(),
                    grant.podRange(),
                    grant.role(),
                    grant.endpoint(),
                    grant.gateway())));
        });
    }

    /** Returns the certificate groups of the grants that are revoked now. */
    public Set<String> revokedGroups() {
        Set<String> groups = new HashSet<>();
        new GrantWatch(_ -> true, membership -> groups.addAll(revokedGroups(membership))).list(this);
        return groups;
    }

    public static Set<String> revokedGroups(Membership membership) {
        return membership.revoked().stream()
                .map(id -> NodeGrant.ID_GROUP_PREFIX + id)
                .collect(Collectors.toSet());
    }

    /** Removes a control machine from the mesh. */
    public void removeControl(String name) {
        find(name).filter(entry -> entry.terms().isEmpty()).ifPresent(this::delete);
    }

    /** WireGuard identifies a peer by its public key, so a machine that claimed another's key would disconnect it. */
    public void requireUnused(WireGuardKey key, String claimant) {
        if (configMaps().withLabel(MachineEntry.KEY_LABEL, MachineEntry.keyLabel(key)).list().getItems().stream()
                .anyMatch(other -> !other.getMetadata().getName().equals(claimant))) {
            throw EnrollmentErrors.error(
                    EnrollmentErrors.INVALID,
                    "another machine of the zone has the WireGuard key " + key.base64() + ".",
                    "if this machine is a clone, delete its copy of /var/lib/statemesh and join again");
        }
    }

    /**
     * Returns the index of the entry's address and pod range, and claims the lowest free one if it has none. A claim is
     * a ConfigMap that the entry owns, so only one of two concurrent claims succeeds, and the garbage collector
     * releases it.
     */
    public int claimSlot(MachineEntry entry, ZoneAddresses addresses) {
        String uid = entry.stored().getMetadata().getUid();
        boolean isEdge = entry.edgeAddress().isPresent();
        String kind = isEdge ? "edge-slot" : "slot";
        String label = "grant.statemesh.net/" + kind + "-of";
        String prefix = kind + "."; // Machine names have no dots, so a slot cannot collide with an entry.
        int slots = isEdge ? addresses.maxEdges() : addresses.maxNodes();
        BitSet taken = new BitSet();
        for (ConfigMap claim : configMaps().withLabel(label).list().getItems()) {
            int slot = Integer.parseInt(claim.getMetadata().getName().substring(prefix.length()));
            if (uid.equals(claim.getMetadata().getLabels().get(label))) {
                return slot;
            }
            taken.set(slot);
        }
        int free = taken.nextClearBit(0);
        if (free >= slots) {
            throw EnrollmentErrors.error(
                    EnrollmentErrors.ZONE_FULL,
                    "all " + slots + (isEdge ? " edge" : " node") + " addresses of the range " + addresses.range()
                            + " are in use.",
                    "ask the zone's administrator for an invitation under the name of a revoked node");
        }
        configMaps()
                .resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withName(prefix + free)
                        .addToLabels(label, uid)
                        .addNewOwnerReference()
                        .withApiVersion("v1")
                        .withKind("ConfigMap")
                        .withName(entry.name())
                        .withUid(uid)
                        .endOwnerReference()
                        .endMetadata()
                        .build())
                .create();
        return free;
    }

    void delete(MachineEntry entry) {
        configMaps()
                .resource(entry.stored())
                .lockResourceVersion(entry.stored().getMetadata().getResourceVersion())
                .delete();
    }

    /** A machine without an entry was not admitted by an application. */
    public boolean isVouched(String name) {
        return find(name).map(MachineEntry::isVouched).orElse(true);
    }

    /** Returns the entries of the edge machines that are invited or enrolled, and not revoked. */
    List<MachineEntry> edges() {
        return configMaps().withLabel(MachineEntry.EDGE_LABEL).list().getItems().stream()
                .map(MachineEntry::new)
                .filter(entry -> entry.revocation().isEmpty())
                .toList();
    }

    FilterWatchListDeletable<ConfigMap, ConfigMapList, Resource<ConfigMap>> entries() {
        return configMaps().withLabel(MachineEntry.FORMAT_LABEL);
    }

    private NonNamespaceOperation<ConfigMap, ConfigMapList, Resource<ConfigMap>> configMaps() {
        return client.configMaps().inNamespace(GrantRoles.NAMESPACE);
    }
}
