// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.grant;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import net.statemesh.api.ControlAddresses;
import net.statemesh.api.RouterMachines;
import net.statemesh.api.SystemNames;
import net.statemesh.join.EnrollmentErrors;
import net.statemesh.join.protocol.Allocatable;
import net.statemesh.join.protocol.InvitationToken;
import net.statemesh.join.protocol.NodeNames;

/** Invites, lists and removes edge machines, and publishes their addresses in the zone's settings. */
public final class EdgeMachines {
    /** A renewal restarts the router, so this is as long as the 30 days for which a revocation is kept allow. */
    public static final Duration CERTIFICATE_LIFETIME = Duration.ofDays(28);

    public static final int MAX_MACHINES = 8;

    private final KubernetesClient client;
    private final GrantStore store;
    private final InstantSource clock;

    public enum Phase {
        INVITED,
        EXPIRED,
        JOINING,
        PUBLISHED
    }

    /** One edge machine. Its mesh address is empty until it enrolls. */
    public record Machine(String name, String address, String meshAddress, Phase phase) {}

    public EdgeMachines(KubernetesClient client, InstantSource clock) {
        this.client = client;
        this.store = new GrantStore(client);
        this.clock = clock;
    }

    /** Stores an invitation. The caller has checked that {@code address} is a usable IPv4 address. */
    public void invite(String name, String address, InvitationToken token, Instant expires) {
        List<Machine> others = list().stream()
                .filter(other -> !other.name().equals(name) && other.phase() != Phase.EXPIRED)
                .toList();
        if (addresses(settings(), ControlAddresses.KEY).contains(address)
                || others.stream().anyMatch(other -> other.address().equals(address))) {
            throw EnrollmentErrors.error(
                    EnrollmentErrors.INVALID,
                    "--address '" + address + "' belongs to another machine of the zone.",
                    "use the public address of the new machine",
                    "statemesh zone edge list");
        }
        if (others.size() >= MAX_MACHINES) {
            throw EnrollmentErrors.error(
                    EnrollmentErrors.ZONE_FULL,
                    "the zone already has " + others.size() + " edge machines, which is the limit.",
                    "remove one: statemesh zone edge remove NAME");
        }
        new NodeAdministration(client, clock)
                .invite(
                        name,
                        NodeTerms.of(token, expires, "", Map.of(), Allocatable.LARGEST),
                        entry -> entry.asEdge(address));
    }

    public List<Machine> list() {
        List<String> published = addresses(settings(), RouterMachines.EDGE_PEERS_KEY);
        return store.edges().stream().map(entry -> describe(entry, published)).toList();
    }

    private Machine describe(MachineEntry entry, List<String> published) {
        NodeTerms terms = entry.terms().orElseThrow();
        String meshAddress = meshAddress(entry);
        Phase unused = clock.instant().isBefore(terms.expires()) ? Phase.INVITED : Phase.EXPIRED;
        Phase used = published.contains(meshAddress) ? Phase.PUBLISHED : Phase.JOINING;
        return new Machine(entry.name(), entry.edgeAddress().orElseThrow(), meshAddress, terms.used() ? used : unused);
    }

    /** Revokes a machine or its invitation. It can be repeated. */
    public void remove(String name) {
        if (store.find(NodeNames.require(name))
                .flatMap(MachineEntry::edgeAddress)
                .isEmpty()) {
            throw EnrollmentErrors.error(
                    EnrollmentErrors.UNKNOWN_NODE,
                    "the zone has no edge machine named '" + name + "'.",
                    "statemesh zone edge list");
        }
        new NodeAdministration(client, clock).revoke(name, "the zone's administrator removed it");
    }

    public boolean isPublished(MachineEntry entry) {
        return addresses(settings(), RouterMachines.EDGE_PEERS_KEY).contains(meshAddress(entry));
    }

    /** Adds an enrolled machine to the zone's DNS. */
    public void publish(String name) {
        update(Set.of(name));
        unpublishRevoked(); // A concurrent removal may have found nothing to unpublish.
    }

    void unpublishRevoked() {
        update(Set.of());
    }

    private void update(Set<String> added) {
        ConfigMap _ = GrantStore.retryOnConflict(() -> {
            ConfigMap settings = settings();
            List<String> before = addresses(settings, RouterMachines.EDGE_PEERS_KEY);
            List<MachineEntry> after = store.edges().stream()
                    .filter(entry -> added.contains(entry.name()) || before.contains(meshAddress(entry)))
                    .toList();
            ConfigMap next = settings.edit()
                    .addToData(
                            RouterMachines.EDGE_KEY,
                            after.stream()
                                    .flatMap(entry -> entry.edgeAddress().stream())
                                    .collect(Collectors.joining(",")))
                    .addToData(
                            RouterMachines.EDGE_PEERS_KEY,
                            after.stream().map(EdgeMachines::meshAddress).collect(Collectors.joining(",")))
                    .build();
            return next.equals(settings) ? settings : client.resource(next).update();
        });
    }

    /** Returns the zone's ConfigMap. */
    public ConfigMap settings() {
        return client.configMaps()
                .inNamespace(SystemNames.NAMESPACE)
                .withName(SystemNames.ZONE_CONFIG_MAP)
                .require();
    }

    private static List<String> addresses(ConfigMap settings, String key) {
        return ControlAddresses.parse(settings.getData().getOrDefault(key, ""));
    }

    private static String meshAddress(MachineEntry entry) {
        return entry.grant().map(grant -> grant.address().toString()).orElse("");
    }
}
