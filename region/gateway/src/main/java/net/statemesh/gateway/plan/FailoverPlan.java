// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.plan;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import net.statemesh.api.region.RegionalHosts;
import net.statemesh.api.region.ZoneProject;
import net.statemesh.machine.Ipv4Range;

/** Where the requests for regional host names go. */
public record FailoverPlan(RegionalHosts hosts, RelayPorts ports) {
    /** {@code gateway} is the address at which this zone's routers reach the relay ports. */
    public static FailoverPlan of(
            LocalZone local, Map<String, RemoteZone> zones, Ipv4Range gateway, RelayPorts before) {
        Map<String, Offer> responding = new TreeMap<>();
        zones.forEach((name, zone) -> zone.currentOffer().ifPresent(offer -> responding.put(name, offer)));
        RelayPorts ports = before.assign(local.failover().stream()
                .flatMap(own -> remoteTargets(local, own, responding).stream()
                        .map(target -> new RelayPorts.Relay(host(local, own), target)))
                .toList());
        Map<String, List<RegionalHosts.Relay>> relays = new HashMap<>();
        ports.assigned()
                .forEach((port, relay) -> relays.computeIfAbsent(relay.host(), _ -> new ArrayList<>())
                        .add(new RegionalHosts.Relay(
                                gateway.toString(), port, relay.target().port())));
        Map<String, RegionalHosts.Host> hosts = new TreeMap<>();
        for (Offer.Failover own : local.failover()) {
            String host = host(local, own);
            hosts.put(
                    host,
                    new RegionalHosts.Host(
                            own.project(),
                            own.application(),
                            addresses(local, own, responding),
                            relays.getOrDefault(host, List.of())));
        }
        // A name server or an ACME challenge gives its zone control of every name in the domain.
        List<RemoteZone> trusted = local.domainPeers().stream()
                .sorted()
                .flatMap(name -> Stream.ofNullable(zones.get(name)))
                .toList();
        // A zone that is lost remains a name server, because resolvers cache that list for a long time.
        List<String> nameServers = Stream.concat(
                        Stream.of(local.edge()),
                        trusted.stream().flatMap(zone -> zone.offer().stream()).map(Offer::edge))
                .flatMap(edge -> edge.nameServers().stream())
                .distinct()
                .sorted()
                .toList();
        List<String> proofs = Stream.concat(
                        Stream.of(local.edge()),
                        trusted.stream()
                                .flatMap(zone -> zone.currentOffer().stream())
                                .map(Offer::edge))
                .flatMap(edge -> edge.proofs().stream())
                .distinct()
                .toList();
        return new FailoverPlan(new RegionalHosts(local.domain(), nameServers, proofs, hosts), ports);
    }

    private static String host(LocalZone local, Offer.Failover own) {
        return own.label() + "." + local.domain();
    }

    /** Both applications must name each other's project. */
    private static List<Offer.Target> remoteTargets(
            LocalZone local, Offer.Failover own, Map<String, Offer> responding) {
        ZoneProject self = new ZoneProject(local.name(), own.project());
        return Stream.ofNullable(responding.get(own.partner().zone()))
                .flatMap(offer -> offer.failover().stream())
                .filter(other -> other.project().equals(own.partner().project())
                        && other.label().equals(own.label())
                        && other.partner().equals(self))
                .findFirst()
                .map(Offer.Failover::targets)
                .orElse(List.of());
    }

    /**
     * If neither zone is healthy, this one remains, because its router can wake a sleeping application or explain the
     * failure.
     */
    private static List<String> addresses(LocalZone local, Offer.Failover own, Map<String, Offer> responding) {
        List<String> healthy = new ArrayList<>();
        if (local.edge().serving() && !own.targets().isEmpty()) {
            healthy.addAll(local.edge().routers());
        }
        Offer partner = responding.get(own.partner().zone());
        if (partner != null
                && partner.edge().serving()
                && !remoteTargets(local, own, responding).isEmpty()) {
            healthy.addAll(partner.edge().routers());
        }
        return healthy.isEmpty()
                ? local.edge().routers()
                : healthy.stream().distinct().toList();
    }
}
