// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.election;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.daemon.Daemon;
import net.statemesh.directory.GatewayEndpoint;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Parts;
import net.statemesh.machine.RegionTraffic;
import net.statemesh.mesh.membership.Grant;
import net.statemesh.mesh.membership.MemberRole;
import net.statemesh.mesh.path.Link;
import net.statemesh.mesh.path.Probe;
import net.statemesh.mesh.state.MeshFolder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the {@link Election} among the mesh members with a gateway grant, and announces a win to all members. */
public final class ElectionLoop implements AutoCloseable {
    private static final Duration TICK = Duration.ofMillis(250);
    private static final Duration MEMBERSHIP_INTERVAL = Duration.ofSeconds(2);
    private static final int ANNOUNCE_EVERY_TICKS = 4;
    private static final int MAX_DATAGRAMS_PER_TICK = 4_096;
    private static final Logger LOG = LoggerFactory.getLogger(ElectionLoop.class);

    private final Parts parts = new Parts();
    private final Ipv4Range self;
    private final Election election;
    private final DatagramChannel channel;
    private volatile List<Grant> members;
    private long activeTicks;

    /** {@code fitness} and {@code result} are called in every tick, and must not block. */
    public ElectionLoop(Ipv4Range self, MeshFolder mesh, Supplier<Fitness> fitness, Consumer<Standing> result)
            throws IOException {
        this.self = self;
        election = new Election(self);
        members = mesh.membership().grants();
        channel = parts.keep(DatagramChannel.open(StandardProtocolFamily.INET));
        channel.configureBlocking(false);
        parts.keep(Daemon.start("region-candidates", Set.of(StateMeshException.class), () -> {
            members = mesh.membership().grants();
            return MEMBERSHIP_INTERVAL;
        }));
        parts.keep(Daemon.startOnPlatformThread("region-election", Set.of(IOException.class), () -> {
            result.accept(tick(fitness.get()));
            return TICK;
        }));
    }

    /** Edge machines are preferred, because they keep the traffic away from etcd. */
    private static List<Grant> candidates(List<Grant> members) {
        return members.stream()
                .filter(Grant::gateway)
                .sorted(Comparator.comparing((Grant grant) -> grant.role() == MemberRole.CONTROL)
                        .thenComparingInt(grant -> grant.address().first()))
                .toList();
    }

    /** Returns the public addresses of the candidates that the mesh in this folder knows. */
    public static List<Ipv4Range> addressesIn(Path mesh) {
        return publicAddresses(candidates(new MeshFolder(mesh).membership().grants()).stream());
    }

    private static List<Ipv4Range> publicAddresses(Stream<Grant> candidates) {
        return candidates
                .flatMap(grant -> Stream.ofNullable(grant.endpoint()))
                .flatMap(endpoint -> Ipv4Range.parse(endpoint.host()).stream())
                .distinct()
                .limit(GatewayEndpoint.MAX_ADDRESSES)
                .toList();
    }

    private Standing tick(Fitness fitness) throws IOException {
        receive();
        List<Grant> candidates = candidates(members);
        List<Ipv4Range> addresses = candidates.stream().map(Grant::address).toList();
        Heartbeat own = election.tick(addresses, fitness);
        addresses.forEach(address -> send(own.encode(), address, RegionTraffic.CANDIDATE_PORT));
        activeTicks = own.active() ? activeTicks + 1 : 0;
        if (own.active() && (activeTicks < ANNOUNCE_EVERY_TICKS || activeTicks % ANNOUNCE_EVERY_TICKS == 0)) {
            Probe announcement = new Probe(Probe.Kind.GATEWAY, 0, own.term(), 0);
            members.forEach(member -> send(announcement.encode(), member.address(), Link.PROBE_PORT));
        }
        Optional<Ipv4Range> gateway = election.gateway();
        Optional<Ipv4Range> publisher = candidates.stream()
                .filter(grant -> grant.role() == MemberRole.CONTROL)
                .map(Grant::address)
                .filter(election::hears)
                .findFirst();
        return new Standing(
                own.active(),
                gateway.filter(_ -> !own.active()),
                gateway.isPresent() && election.hasMajority() && publisher.equals(Optional.of(self)),
                addresses,
                publicAddresses(candidates.stream()
                        .sorted(Comparator.comparing(grant -> !gateway.equals(Optional.of(grant.address()))))));
    }

    private void receive() throws IOException {
        // After a boot, the mesh address can appear later than this service starts.
        if (channel.getLocalAddress() == null) {
            channel.bind(new InetSocketAddress(self.toString(), RegionTraffic.CANDIDATE_PORT));
        }
        ByteBuffer buffer = ByteBuffer.allocate(Heartbeat.BYTES);
        for (int i = 0;
                i < MAX_DATAGRAMS_PER_TICK && channel.receive(buffer.clear()) instanceof InetSocketAddress from;
                i++) {
            Heartbeat.decode(buffer.flip())
                    .filter(_ -> from.getPort() == RegionTraffic.CANDIDATE_PORT)
                    .ifPresent(heartbeat ->
                            election.received(Ipv4Range.of(from.getAddress().getHostAddress()), heartbeat));
        }
    }

    private void send(ByteBuffer datagram, Ipv4Range address, int port) {
        try {
            channel.send(datagram, new InetSocketAddress(address.toString(), port));
        } catch (IOException e) {
            LOG.trace("a datagram to {} counts as lost", address, e);
        }
    }

    @Override
    public void close() {
        parts.close();
    }
}
