// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.grant;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.node.NodeGrant;
import net.statemesh.api.node.NodeStanding;
import net.statemesh.api.node.TrustTier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Revokes unvouched applicants that hold a place without using it. Every control machine runs it. */
public record ApplicantReview(KubernetesClient client, Bonds bonds, InstantSource clock) {
    public static final Duration INTERVAL = Duration.ofMinutes(1);

    private static final int MAX_IDLE_HOURS = 72;
    private static final Logger LOG = LoggerFactory.getLogger(ApplicantReview.class);

    /**
     * For each grant, the hours without service minus the later hours with service. They are counted one by one, so that
     * an outage of the control plane adds at most one.
     */
    private record Idleness(Instant counted, Map<String, Integer> hours) {}

    /** Throws if the chain node is unavailable, after it has done everything else. */
    public void run() {
        List<MachineEntry> entries = new GrantStore(client)
                .entries().withLabel(MachineEntry.APPLIED_LABEL).list().getItems().stream()
                        .map(MachineEntry::new)
                        .filter(entry -> entry.application().isPresent() && !entry.isVouched())
                        .toList();
        if (entries.isEmpty()) {
            return;
        }
        Map<String, Node> nodes = client.nodes().withLabel(TrustTier.LABEL).list().getItems().stream()
                .collect(Collectors.toMap(
                        node -> ObjectMetadata.annotations(node).getOrDefault(NodeGrant.ANNOTATION_PREFIX + "id", ""),
                        node -> node,
                        (first, _) -> first));
        Map<String, Integer> idleHours = countIdleHours(entries, nodes);
        List<MachineEntry> remaining = new ArrayList<>();
        for (MachineEntry entry : entries) {
            NodeTerms terms = entry.terms().orElseThrow();
            if (entry.revocation().isPresent()) {
                // A revocation can be interrupted, or overtake the creation of the Node.
                if (nodes.containsKey(terms.id())) {
                    release(entry, entry.revocation().get().reason());
                }
            } else if (entry.grant().isEmpty() && !clock.instant().isBefore(terms.expires())) {
                release(entry, "it did not enroll before its application expired");
            } else if (idleHours.getOrDefault(terms.id(), 0) >= MAX_IDLE_HOURS) {
                release(entry, "it was not ready, or did not prove its capacity, for " + MAX_IDLE_HOURS + " hours");
            } else {
                remaining.add(entry);
            }
        }
        remaining.stream().filter(this::hasLostBond).forEach(entry -> release(entry, "its bond was withdrawn"));
    }

    /** This chain node may not yet have the block at which another one saw the bond. */
    private boolean hasLostBond(MachineEntry entry) {
        MachineEntry.Application applied = entry.application().orElseThrow();
        Bonds.Seen bond = bonds.of(entry.terms().orElseThrow().nodeKey());
        return bond.block() >= applied.block() && !bond.covers(applied.owner(), applied.bondWei());
    }

    private Map<String, Integer> countIdleHours(List<MachineEntry> entries, Map<String, Node> nodes) {
        Instant now = clock.instant();
        return new StoredRecord<>(client, "applications.idle", Idleness.class, Map.of())
                .change(stored -> {
                    Idleness before = stored.orElseGet(() -> new Idleness(now, Map.of()));
                    if (Duration.between(before.counted(), now).toHours() == 0) {
                        return Optional.of(before);
                    }
                    Map<String, Integer> hours = new HashMap<>();
                    entries.stream()
                            .filter(entry -> entry.revocation().isEmpty())
                            .flatMap(entry -> entry.grant().stream())
                            .forEach(grant -> hours.put(
                                    grant.id(),
                                    before.hours().getOrDefault(grant.id(), 0)
                                            + (serves(nodes.get(grant.id())) ? -1 : 1)));
                    hours.values().removeIf(count -> count <= 0);
                    return Optional.of(new Idleness(now, hours));
                })
                .orElseThrow()
                .hours();
    }

    private static boolean serves(@Nullable Node node) {
        return node != null
                && NodeStanding.serves(node)
                && !StatusConditions.isDead(node)
                && StatusConditions.of(node, StatusConditions.READY)
                        .filter(ready -> "True".equals(ready.getStatus()))
                        .isPresent();
    }

    private void release(MachineEntry entry, String reason) {
        new NodeAdministration(client, clock).release(entry, reason);
        LOG.info("event=node-revoked node={} reason=\"{}\"", entry.name(), reason);
    }
}
