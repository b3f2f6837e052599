// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.Labels;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.client.ChainState;
import net.statemesh.contracts.Admission;
import net.statemesh.contracts.RegistryCalls;
import net.statemesh.contracts.RegistryEntry;
import net.statemesh.contracts.RegistryViews;
import net.statemesh.contracts.Tower;
import net.statemesh.daemon.Daemon;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.machine.Parts;
import org.jspecify.annotations.Nullable;

/** Admits the nodes that a zone has enrolled on the chain, and attests their service. On the zone's own chain, it first registers the zone. */
public final class ChainAdmissions {
    private static final Duration INTERVAL = Duration.ofSeconds(3);

    private final ZoneAuthority authority;
    private final String zone;
    private @Nullable Map<String, Address> applied;

    ChainAdmissions(ZoneAuthority authority) {
        this.authority = authority;
        this.zone = authority.zone();
    }

    /** Starts on the machine that validates the zone's own chain. */
    public static void start(ControlMachine machine, KubernetesClient client, Parts parts) {
        ZoneAuthority owner = ZoneAuthority.of(machine, machine.folder().accountKey());
        start(owner, ChainAttestations.asOwner(owner.zone(), owner.key(), owner::state), () -> true, client, parts);
    }

    /** Acts only while this machine leads, because machines that share a key would compete for its nonces. */
    public static void start(ZoneAuthority authority, BooleanSupplier leads, KubernetesClient client, Parts parts) {
        start(
                authority,
                ChainAttestations.asDelegate(authority.zone(), authority.key(), authority::state),
                leads,
                client,
                parts);
    }

    private static void start(
            ZoneAuthority authority,
            ChainAttestations attestations,
            BooleanSupplier leads,
            KubernetesClient client,
            Parts parts) {
        ChainAdmissions admissions = new ChainAdmissions(authority);
        SharedIndexInformer<Node> nodes = ChainAttestations.watchNodes(client, parts);
        parts.keep(Daemon.start(
                "chain-admissions", Set.of(StateMeshException.class, KubernetesClientException.class), () -> {
                    if (!leads.getAsBoolean()) {
                        admissions.applied = null;
                        return INTERVAL;
                    }
                    try {
                        admissions.apply(nodes.getStore().list().stream()
                                .map(Node::getMetadata)
                                .collect(Collectors.toMap(
                                        ObjectMeta::getName,
                                        node -> Address.ofHex(node.getLabels().getOrDefault(Labels.NODE_KEY, "")))));
                    } finally {
                        // An admission that keeps failing must not stop the rewards of the other nodes.
                        attestations.apply(nodes, client);
                    }
                    return INTERVAL;
                }));
    }

    /** Admits these node keys by name, and revokes the towers of all others. */
    void apply(Map<String, Address> nodes) {
        if (nodes.equals(applied)) {
            return;
        }
        Map<String, Address> before = Objects.requireNonNullElse(applied, Map.of());
        applied = null;
        ChainState state = authority.state();
        RegistryViews registry = state.registry();
        if (registry.find(RegistryEntry.Kind.ZONE, zone).isEmpty()) {
            authority.send(
                    "register the zone",
                    List.of(
                            RegistryCalls.createRegion(zone),
                            RegistryCalls.createZone(zone, zone),
                            RegistryCalls.setLive(zone, true)));
        }
        Set<Address> keys = Set.copyOf(nodes.values());
        for (Tower tower : state.towers().towersIn(zone)) {
            if (!keys.contains(tower.nodeKey()) && registry.standingOf(tower) != Admission.REVOKED) {
                authority.send("revoke " + tower.node(), List.of(RegistryCalls.revoke(zone, tower.nodeKey())));
            }
        }
        releaseBonds(keys);
        changed(before, nodes).forEach(this::admit);
        applied = Map.copyOf(nodes);
    }

    /** A node that has left may have no tower any more. Revoking its key lets the payer withdraw the bond at once. */
    private void releaseBonds(Set<Address> present) {
        ChainState state = authority.state();
        if (!state.hasBonds()) {
            return;
        }
        for (Address key : state.registry().admittedKeys(zone)) {
            if (!present.contains(key) && state.bonds().bondOf(zone, key).isPresent()) {
                authority.send("release the bond of " + key, List.of(RegistryCalls.revoke(zone, key)));
            }
        }
    }

    /** Checking an admission takes several requests to the chain, so a node that joins must not cause a check of all others. */
    static Map<String, Address> changed(Map<String, Address> before, Map<String, Address> now) {
        Map<String, Address> changed = new HashMap<>(now);
        before.forEach(changed::remove);
        return changed;
    }

    private void admit(String node, Address key) {
        Optional<Address> present = authority.state().registry().nodeKeyOf(zone, node);
        if (!present.equals(Optional.of(key))) {
            // Revoking first frees both the name and the key from an earlier admission.
            Stream<Bytes> revocations =
                    Stream.concat(present.stream(), Stream.of(key)).map(earlier -> RegistryCalls.revoke(zone, earlier));
            authority.send(
                    "admit " + node,
                    Stream.concat(revocations, Stream.of(RegistryCalls.admit(zone, node, key)))
                            .toList());
        }
    }
}
