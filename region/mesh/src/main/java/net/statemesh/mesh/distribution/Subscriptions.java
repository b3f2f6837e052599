// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.distribution;

import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import net.statemesh.mesh.membership.Endpoint;
import net.statemesh.mesh.membership.Grant;
import net.statemesh.mesh.membership.MemberRole;
import net.statemesh.mesh.state.Keyring;
import net.statemesh.mesh.state.MeshConfig;

/**
 * A member's connections to all control machines. The first to deliver a change wins, so a stale one cannot delay a
 * revocation.
 */
public final class Subscriptions implements AutoCloseable {
    private final MeshConfig config;
    private final Supplier<Keyring> keyring;
    private final MembershipStore store;
    private final Map<Endpoint, MembershipClient> clients = new LinkedHashMap<>();
    private boolean closed;

    public Subscriptions(MeshConfig config, Supplier<Keyring> keyring, MembershipStore store) {
        this.config = config;
        this.keyring = keyring;
        this.store = store;
    }

    /**
     * Follows the control machines of the membership, and also the configured ones while none of those is connected.
     */
    public synchronized void update() {
        if (closed) {
            return;
        }
        Set<Endpoint> wanted = new LinkedHashSet<>();
        for (Grant grant : store.current().grants()) {
            if (grant.role() == MemberRole.CONTROL) {
                // A machine behind a one-to-one NAT may be unable to reach its own public address.
                wanted.add(
                        grant.name().equals(config.name())
                                ? new Endpoint(InetAddress.getLoopbackAddress().getHostAddress(), config.port())
                                : Objects.requireNonNull(grant.endpoint()));
            }
        }
        if (wanted.stream()
                .map(clients::get)
                .noneMatch(client -> client != null && client.problem().isEmpty())) {
            wanted.addAll(config.controlEndpoints());
        }
        clients.entrySet().stream()
                .filter(entry -> !wanted.contains(entry.getKey()))
                .forEach(entry -> entry.getValue().close());
        clients.keySet().retainAll(wanted);
        wanted.forEach(
                server -> clients.computeIfAbsent(server, _ -> new MembershipClient(server, config, keyring, store)));
    }

    /** Returns where the connected control machines see a member. */
    public synchronized List<Location> locations(String member) {
        return clients.values().stream()
                .filter(client -> client.problem().isEmpty())
                .flatMap(client -> client.location(member).stream())
                .distinct()
                .toList();
    }

    /** Returns the IP addresses of a control machine's endpoint without waiting for DNS. */
    public synchronized List<Endpoint> resolve(Endpoint control) {
        if (control.address().isPresent()) {
            return List.of(control);
        }
        MembershipClient client = clients.get(control);
        return client == null ? List.of() : client.resolved();
    }

    /** Returns each server's problem, which is empty while it is connected. */
    public synchronized Map<Endpoint, String> problems() {
        Map<Endpoint, String> problems = new LinkedHashMap<>();
        clients.forEach(
                (server, client) -> problems.put(server, client.problem().orElse("")));
        return problems;
    }

    @Override
    public synchronized void close() {
        closed = true;
        clients.values().forEach(MembershipClient::close);
    }
}
