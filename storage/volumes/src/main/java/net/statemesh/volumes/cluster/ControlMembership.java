// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.cluster;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequest;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequestSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import net.statemesh.api.node.NodeGrant;
import net.statemesh.api.node.NodeLife;
import net.statemesh.api.node.TrustTier;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.block.catalog.Command;
import net.statemesh.block.catalog.Host;
import net.statemesh.daemon.Daemon;
import net.statemesh.identity.Subject;
import net.statemesh.machine.Parts;
import net.statemesh.storage.catalog.Directory;
import net.statemesh.storage.catalog.Question;
import net.statemesh.storage.catalog.View;
import net.statemesh.storage.catalog.Voter;
import net.statemesh.storage.wire.Credentials;
import net.statemesh.volumes.Membership;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The membership of a zone whose control machines are the voters. Thread-safe. One background loop updates the
 * {@link Bulletin}, wakes storage services, signs certificates for nodes and control machines, and retries failures. The caller must hold the
 * {@link ControllerLease}.
 */
public final class ControlMembership implements Membership, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ControlMembership.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final String NODE_USER = "system:node:";
    private static final String CONTROL_USER = VolumeNames.CONTROLLER_GROUP + ":";

    private final Parts parts = new Parts();
    private final KubernetesClient client;
    private final String address;
    private final Supplier<Map<String, String>> machines;
    private final Clock clock;
    private final StorageAuthority authority;
    private final ClaimUsers users;
    private final SharedIndexInformer<Node> nodes;
    private final SharedIndexInformer<CertificateSigningRequest> requests;
    private final StorageWakeup wakeup;
    private final AtomicReference<@Nullable View> survey = new AtomicReference<>();
    private volatile Set<String> controlServices = Set.of();
    private volatile Directory directory;

    /**
     * @param address the controller's address and port
     * @param machines returns the address of each control machine by its name
     * @param folder a private folder for the keys
     */
    public ControlMembership(
            KubernetesClient client, String address, Supplier<Map<String, String>> machines, Path folder, Clock clock)
            throws IOException {
        this.client = client;
        this.address = address;
        this.machines = machines;
        this.clock = clock;
        directory = Directory.ofFounders(List.of(), address).withNodeAddresses(Map.of());
        authority = new StorageAuthority(client, folder, clock);
        try {
            users = parts.keep(new ClaimUsers(client));
            nodes = parts.keep(client.nodes().inform());
            requests = parts.keep(Signer.watchRequests(client));
        } catch (RuntimeException e) {
            parts.close();
            throw e;
        }
        wakeup = new StorageWakeup(clock, node -> NodeLife.of(nodes.getStore().getByKey(node)) == NodeLife.DEAD);
        parts.keep(Daemon.start("membership", Set.of(IOException.class, KubernetesClientException.class), this::turn));
    }

    /** Returns the identity with which a control machine's storage service calls the API server. */
    public static Subject identity(String machine) {
        return new Subject(CONTROL_USER + machine, VolumeNames.CONTROLLER_GROUP);
    }

    /**
     * Records that no machine has the catalog. The controller then starts a new one, and recovers the volumes from
     * their nodes.
     */
    public static void declareCatalogLost(KubernetesClient client) {
        ConfigMap present = Bulletin.in(client).get();
        if (present != null) {
            Directory lost = Bulletin.of(present).directory();
            Directory empty = new Directory(
                    List.of(),
                    List.of(),
                    false,
                    lost.controllerAddress(),
                    lost.generation(),
                    lost.nodeAddresses(),
                    lost.hasUnvouchedNodes());
            // Any node may have received replicas since the list was backed up.
            String all = client.nodes().list().getItems().stream()
                    .map(node -> node.getMetadata().getName())
                    .collect(Collectors.joining("\n"));
            client.resource(withDirectory(present, empty)
                            .edit()
                            .addToData(VolumeNames.WOKEN_NODES, all)
                            .build())
                    .update();
        }
    }

    /** Replaces the storage CA. Every storage service then restarts, and requests a new certificate. The folder must be private. */
    public static void replaceAuthority(KubernetesClient client, Path folder, Clock clock) throws IOException {
        ConfigMap present = Bulletin.in(client).require();
        Bulletin before = Bulletin.of(present);
        StorageAuthority.delete(client);
        Bulletin after = new Bulletin(
                before.installation(), new StorageAuthority(client, folder, clock).certificate(), before.directory());
        client.resource(present.edit()
                        .addToData(after.toConfigMap(null).getData())
                        .build())
                .update();
    }

    public Credentials credentials() {
        return authority.ofController();
    }

    @Override
    public Directory directory() {
        return directory;
    }

    @Override
    public int nodes() {
        return nodes.getStore().listKeys().size();
    }

    @Override
    public void surveying(Map<String, Question.Standing> standings) {
        wakeup.observe(standings);
    }

    @Override
    public void allowing(Map<String, Host.Tier> lowestTiers) {
        wakeup.allow(lowestTiers);
    }

    @Override
    public void surveyed(View zone) {
        survey.set(zone);
        wakeup.observe(zone);
    }

    @Override
    public boolean requestNodes(Command.Create volume) {
        return wakeup.requestNodes(volume);
    }

    @Override
    public Set<String> controlServices() {
        return controlServices;
    }

    @Override
    public Set<String> nodesUsing(PersistentVolumeClaim claim) {
        return users.nodesUsing(claim);
    }

    private Duration turn() throws IOException {
        NavigableMap<String, String> addresses = new TreeMap<>();
        machines.get().forEach((name, at) -> addresses.put(Voter.onControlMachine(name), at));
        if (addresses.isEmpty()) {
            throw new IOException("the zone lists no control machine");
        }
        controlServices = Set.copyOf(addresses.keySet());
        directory = publish(new ControlVoters(addresses, address));
        requests.getStore()
                .list()
                .forEach(request -> new Signer(client, authority).answer(request, requester(request.getSpec())));
        return INTERVAL;
    }

    private Directory publish(ControlVoters voters) throws IOException {
        ConfigMap present = Bulletin.in(client).get();
        if (present == null) {
            present = client.resource(withWokenNodes(Bulletin.first(client, authority, voters.found(clock.millis()))
                            .toConfigMap(null)))
                    .create();
        }
        if (!Bulletin.of(present).authority().equals(authority.certificate())) {
            throw new IOException(
                    "the storage CA is being replaced; if this lasts, run: statemesh zone rotate storage");
        }
        Directory before = Bulletin.of(present).directory();
        View zone = survey.getAndSet(null);
        Directory planned = voters.hasLostCatalog(before) ? voters.found(clock.millis()) : voters.after(before, zone);
        List<Node> enrolled = nodes.getStore().list();
        Directory next = planned.withNodes(
                grantedAddresses(enrolled),
                enrolled.stream().anyMatch(node -> TrustTier.of(node) != TrustTier.VOUCHED));
        ConfigMap wanted = withWokenNodes(next.equals(before) ? present : withDirectory(present, next));
        if (!wanted.getData().equals(present.getData())) {
            client.resource(wanted).update();
        }
        if (!next.equals(before)) {
            LOG.info("event=directory-changed directory=\"{}\"", next.withNodeAddresses(null));
        }
        return next;
    }

    /** A revocation deletes the Node, and a node cannot change this annotation. */
    static Map<String, String> grantedAddresses(List<Node> nodes) {
        Map<String, String> addresses = new TreeMap<>();
        for (Node node : nodes) {
            String granted = node.getMetadata().getAnnotations().get(NodeGrant.ANNOTATION_PREFIX + "address");
            if (granted != null) {
                addresses.put(node.getMetadata().getName(), granted);
            }
        }
        return addresses;
    }

    private static ConfigMap withDirectory(ConfigMap present, Directory next) {
        Bulletin before = Bulletin.of(present);
        Bulletin after = new Bulletin(before.installation(), before.authority(), next);
        return present.edit().addToData(after.toConfigMap(null).getData()).build();
    }

    /** A node stays on the list until it leaves the zone. */
    private ConfigMap withWokenNodes(ConfigMap present) {
        Set<String> woken = new HashSet<>(users.nodesUsingAnyClaim());
        present.getData().getOrDefault(VolumeNames.WOKEN_NODES, "").lines().forEach(woken::add);
        woken.removeIf(node -> nodes.getStore().getByKey(node) == null);
        return present.edit()
                .addToData(VolumeNames.WOKEN_NODES, String.join("\n", wakeup.wake(woken)))
                .build();
    }

    /**
     * Returns the storage service of the authenticated caller, if the caller is a node or a control machine of the
     * zone.
     */
    private Optional<String> requester(CertificateSigningRequestSpec request) {
        String user = request.getUsername();
        if (user.startsWith(NODE_USER) && request.getGroups().contains("system:nodes")) {
            return Optional.of(user.substring(NODE_USER.length()))
                    .filter(node -> nodes.getStore().getByKey(node) != null);
        }
        if (user.startsWith(CONTROL_USER) && request.getGroups().contains(VolumeNames.CONTROLLER_GROUP)) {
            return Optional.of(Voter.onControlMachine(user.substring(CONTROL_USER.length())))
                    .filter(controlServices::contains);
        }
        return Optional.empty();
    }

    @Override
    public void close() {
        parts.close();
    }
}
