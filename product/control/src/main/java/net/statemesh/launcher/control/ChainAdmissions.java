// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.math.BigInteger;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.Labels;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.client.ChainClient;
import net.statemesh.client.ChainClientErrors;
import net.statemesh.client.ChainState;
import net.statemesh.client.KeyFile;
import net.statemesh.client.Submission;
import net.statemesh.contracts.Admission;
import net.statemesh.contracts.ContractsV2;
import net.statemesh.contracts.RegistryCalls;
import net.statemesh.contracts.RegistryEntry;
import net.statemesh.contracts.RegistryViews;
import net.statemesh.contracts.Tower;
import net.statemesh.daemon.Daemon;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.machine.Parts;
import org.jspecify.annotations.Nullable;

/**
 * Registers a zone on its own chain, and admits there the nodes that it has enrolled. On a shared chain, the zone's owner does this with
 * {@code statemesh chain zones}.
 */
public final class ChainAdmissions {
    private static final Duration INTERVAL = Duration.ofSeconds(3);
    private static final long GAS = 2_000_000;
    private static final Logger LOG = Logger.getLogger(ChainAdmissions.class.getName());

    private final ChainClient chain;
    private final SigningKey owner;
    private final String zone;
    private @Nullable Map<String, Address> applied;

    ChainAdmissions(ChainClient chain, SigningKey owner, String zone) {
        this.chain = chain;
        this.owner = owner;
        this.zone = zone;
    }

    public static void start(ControlMachine machine, KubernetesClient client, Parts parts) {
        ChainAdmissions admissions = new ChainAdmissions(
                new ChainClient("http://127.0.0.1:" + ControlMachine.CHAIN_PORT),
                KeyFile.read(machine.folder().accountKey()),
                machine.settings().name());
        SharedIndexInformer<Node> nodes = parts.keep(client.nodes()
                        .withLabel(Labels.NODE_KEY)
                        .runnableInformer(0)
                        .exceptionHandler((_, _) -> true))
                .run();
        parts.keep(Daemon.start("chain-admissions", Set.of(StateMeshException.class), () -> {
            admissions.apply(nodes.getStore().list().stream()
                    .map(Node::getMetadata)
                    .collect(Collectors.toMap(
                            ObjectMeta::getName,
                            node -> Address.ofHex(node.getLabels().getOrDefault(Labels.NODE_KEY, "")))));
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
        ChainState state = ChainState.at(chain);
        RegistryViews registry = state.registry();
        if (registry.find(RegistryEntry.Kind.ZONE, zone).isEmpty()) {
            send(
                    "register the zone",
                    List.of(
                            RegistryCalls.createRegion(zone),
                            RegistryCalls.createZone(zone, zone),
                            RegistryCalls.setLive(zone, true)));
        }
        Set<Address> keys = Set.copyOf(nodes.values());
        for (Tower tower : state.towers().towersIn(zone)) {
            if (!keys.contains(tower.nodeKey()) && registry.standingOf(tower) != Admission.REVOKED) {
                send("revoke " + tower.node(), List.of(RegistryCalls.revoke(zone, tower.nodeKey())));
            }
        }
        changed(before, nodes).forEach(this::admit);
        applied = Map.copyOf(nodes);
    }

    /** Checking an admission takes several requests to the chain, so a node that joins must not cause a check of all others. */
    static Map<String, Address> changed(Map<String, Address> before, Map<String, Address> now) {
        Map<String, Address> changed = new HashMap<>(now);
        before.forEach(changed::remove);
        return changed;
    }

    private void admit(String node, Address key) {
        Optional<Address> present = ChainState.at(chain).registry().nodeKeyOf(zone, node);
        if (!present.equals(Optional.of(key))) {
            // Revoking first frees both the name and the key from an earlier admission.
            Stream<Bytes> revocations =
                    Stream.concat(present.stream(), Stream.of(key)).map(earlier -> RegistryCalls.revoke(zone, earlier));
            send(
                    "admit " + node,
                    Stream.concat(revocations, Stream.of(RegistryCalls.admit(zone, node, key)))
                            .toList());
        }
    }

    private void send(String purpose, List<Bytes> calls) {
        Submission submission = new Submission(
                chain::call,
                owner,
                Optional.of(ContractsV2.REGISTRY.address()),
                BigInteger.ZERO,
                RegistryCalls.multicall(calls));
        String hash = submission.send(Submission.Fees.current(chain::call, GAS));
        if (!chain.awaitReceipt(hash).path("status").asText().equals("0x1")) {
            throw new StateMeshException(
                    ChainClientErrors.NOT_ADMITTED,
                    "the chain refused to " + purpose + " in transaction " + hash + ".",
                    "statemesh chain zones list");
        }
        LOG.log(Level.INFO, "event=chain-registry-changed change=\"{0}\" transaction={1}", new Object[] {purpose, hash
        });
    }
}
