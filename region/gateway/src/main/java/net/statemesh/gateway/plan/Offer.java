// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.plan;

import java.net.InetAddress;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.api.region.RegionNames;
import net.statemesh.api.region.ZoneProject;
import net.statemesh.directory.GatewayEndpoint;
import net.statemesh.machine.DnsNames;
import net.statemesh.machine.Ipv4Range;
import org.jspecify.annotations.Nullable;

/**
 * What a zone tells one peer through the tunnel. Names and addresses end up in nftables and in the API, so the
 * constructors validate their syntax, and {@link #violation} their ownership.
 *
 * @param projects those that allow at least one project of the peer
 * @param failover the applications whose partner is in the peer
 * @param gateways the public addresses of the zone's gateway candidates
 * @param relaysTo the zones to which it relays the peer's tunnels
 */
public record Offer(
        String zone,
        List<Export> projects,
        List<Failover> failover,
        Edge edge,
        List<Ipv4Range> gateways,
        List<String> relaysTo) {
    public static final int MAX_BYTES = 8 << 20;
    public static final int MAX_PODS = 1_000;
    public static final int MAX_SERVICES = 64;
    public static final int MAX_PORTS = 32;
    public static final int MAX_BACKENDS = 16;
    public static final int MAX_TARGETS = 32;
    public static final int MAX_EDGE_VALUES = 8;
    private static final int MAX_PORT = 65_535;

    public Offer {
        require(DnsNames.isLabel(zone), "zone");
        projects = List.copyOf(projects);
        failover = List.copyOf(failover);
        Objects.requireNonNull(edge, "edge");
        gateways = GatewayEndpoint.checked(gateways);
        relaysTo = limited(Objects.requireNonNullElse(relaysTo, List.of()), RegionNames.MAX_PEERS, "relaysTo");
    }

    public Offer(String zone, List<Export> projects, List<Failover> failover, Edge edge) {
        this(zone, projects, failover, edge, List.of(), List.of());
    }

    public Offer withPaths(List<Ipv4Range> ownGateways, List<String> relayedZones) {
        return new Offer(zone, projects, failover, edge, ownGateways, relayedZones);
    }

    /**
     * A project.
     *
     * @param id changes when the project is deleted and created again
     */
    public record Export(
            String project, String id, List<ZoneProject> allows, List<Ipv4Range> pods, List<Service> services) {
        public Export {
            require(DnsNames.isLabel(project) && DnsNames.isLabel(id), "project");
            allows = List.copyOf(allows);
            pods = limited(pods, MAX_PODS, "pods");
            services = limited(services, MAX_SERVICES, "services");
        }
    }

    /** A Service, which is headless if it has no ports. */
    public record Service(String name, List<Port> ports, List<Backend> backends) {
        public Service {
            require(DnsNames.isLabel(name), "service");
            ports = limited(ports, MAX_PORTS, "ports");
            backends = limited(backends, MAX_BACKENDS, "backends");
        }
    }

    /** The ready pods of one EndpointSlice. */
    public record Backend(List<Port> ports, List<Ipv4Range> addresses) {
        public Backend {
            ports = limited(ports, MAX_PORTS, "ports");
            addresses = limited(addresses, MAX_PODS, "addresses");
        }
    }

    /** The name may be empty for a Service's only port. */
    public record Port(String name, String protocol, int number) {
        public Port {
            require(
                    (name.isEmpty() || DnsNames.isLabel(name))
                            && Set.of("TCP", "UDP", "SCTP").contains(protocol)
                            && isPort(number),
                    "port");
        }
    }

    /**
     * An application with zone failover, the first label of its regional host name, and the TCP ports of its ready
     * replicas.
     */
    public record Failover(
            String project, String application, ZoneProject partner, String label, List<Target> targets) {
        public Failover {
            require(
                    DnsNames.isLabel(project) && DnsNames.isLabel(application) && DnsNames.isLabel(label),
                    "application");
            Objects.requireNonNull(partner, "partner");
            targets = limited(targets, MAX_TARGETS, "targets");
        }
    }

    public record Target(Ipv4Range address, int port) {
        public Target {
            require(address.prefix() == Integer.SIZE && isPort(port), "target");
        }
    }

    /**
     * The public side of a zone.
     *
     * @param serving whether its router accepts connections
     * @param proofs the values of its pending ACME challenges for the regional domain
     */
    public record Edge(boolean serving, List<String> routers, List<String> nameServers, List<String> proofs) {
        public Edge {
            routers = addresses(routers);
            nameServers = addresses(nameServers);
            proofs = limited(proofs, MAX_EDGE_VALUES, "proofs");
            require(proofs.stream().allMatch(proof -> proof.matches("[\\w-]{1,128}")), "proofs");
        }

        private static List<String> addresses(List<String> texts) {
            require(texts.stream().noneMatch(text -> text.contains("%")), "addresses");
            return limited(texts, MAX_EDGE_VALUES, "addresses").stream()
                    .map(text -> InetAddress.ofLiteral(text).getHostAddress())
                    .toList();
        }
    }

    /** Returns why this offer must be refused when it comes from that peer. */
    public Optional<String> violation(Peer from) {
        if (!zone.equals(from.name())) {
            return Optional.of("it announces the names of zone " + zone);
        }
        Stream<Ipv4Range> pods = Stream.concat(
                projects.stream().flatMap(project -> project.pods.stream()),
                failover.stream().flatMap(each -> each.targets.stream()).map(Target::address));
        return pods.filter(address -> !RegionAddresses.isPod(from.range(), address))
                .findFirst()
                .map(address -> "it announces " + address + ", which is not a pod address in its range " + from.range())
                .or(() -> projects.stream()
                        .filter(Offer::hasForeignBackend)
                        .findFirst()
                        .map(export -> "a Service of its project " + export.project
                                + " leads to an address outside that project"));
    }

    private static boolean hasForeignBackend(Export export) {
        Set<Ipv4Range> own = Set.copyOf(export.pods);
        return export.services.stream()
                .flatMap(service -> service.backends.stream())
                .anyMatch(backend -> !own.containsAll(backend.addresses));
    }

    public static boolean isPort(@Nullable Integer number) {
        return number != null && number > 0 && number <= MAX_PORT;
    }

    private static <T> List<T> limited(List<T> values, int most, String field) {
        require(values.size() <= most, field);
        return List.copyOf(values);
    }

    private static void require(boolean valid, String field) {
        if (!valid) {
            throw new IllegalArgumentException("the field '" + field + "' of an offer is not valid");
        }
    }
}
