// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.path;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.mesh.lab.Grants;
import net.statemesh.mesh.membership.Endpoint;
import net.statemesh.mesh.membership.Grant;
import net.statemesh.mesh.membership.MemberRole;
import net.statemesh.mesh.membership.Membership;
import net.statemesh.mesh.membership.SigningKey;
import net.statemesh.mesh.state.Keyring;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One member probes a peer over simulated paths, in virtual time. */
class PathTableTest {
    private static final long TICK_MICROS = 125_000;

    private record InFlight(long arrivalMicros, int peer, Probe reply) {}

    private final Keyring keyring = Grants.keyring();
    private final Grant self = Grants.node("self", 20, keyring.newest());
    private final Grant peer = Grants.node(21);
    private final PathTable table = new PathTable(topology(self, peer, control(1), control(2)));
    private final List<InFlight> inFlight = new ArrayList<>();
    private final Random random = new Random(1);
    /** By slot. A path with MTU 0 is down. */
    private final int[] mtu = {1_440, 1_440, 1_440};

    private long roundTripMicros = 80_000;
    private double loss;
    private long now;

    @Test
    void failsOverThroughBothRelaysAndReturns() {
        assertThat(run(2).link().slot()).isZero();
        mtu[0] = 0;
        assertThat(run(2).link().slot()).isEqualTo(1);
        mtu[1] = 0;
        assertThat(run(2).link().slot()).isEqualTo(2);
        assertThat(run(5).link()).isEqualTo(table.fallback());
        mtu[0] = 1_440;
        assertThat(run(3).link().slot()).isZero();
    }

    @Test
    void silentPeerKeepsItsRouteAndMtu() {
        run(5);
        Arrays.fill(mtu, 0);
        assertThat(run(600))
                .extracting(PathReport::link, PathReport::up, PathReport::mtu)
                .containsExactly(Link.DIRECT, false, 1_440);
    }

    @ParameterizedTest
    @ValueSource(longs = {80_000, 700_000})
    void delayAndLossChangeNeitherPathNorMtu(long delayMicros) {
        roundTripMicros = delayMicros;
        loss = 0.02;
        run(10);
        for (int second = 0; second < 900; second++) {
            assertThat(run(1)).extracting(PathReport::link, PathReport::mtu).containsExactly(Link.DIRECT, 1_440);
        }
    }

    @Test
    void mtuFollowsThePathDownAndUp() {
        loss = 0.02;
        for (int size = 8_940; size > 600; size -= 97) {
            mtu[0] = size;
            assertThat(run(10).mtu()).isEqualTo(size / 16 * 16);
        }
        mtu[0] = 4_000;
        assertThat(run(320).mtu()).isEqualTo(4_000);
    }

    @Test
    void largeZoneProbesANodeOnlyWhileThereIsDemand() {
        table.update(topology(Stream.concat(
                        Stream.of(self, peer, control(1)),
                        IntStream.range(30, 50).mapToObj(Grants::node))
                .toArray(Grant[]::new)));
        assertThat(run(2)).isNull();
        table.received(peer.address().first(), new Probe(Probe.Kind.DEMAND, 0, 0, 0), now, (_, _, _) -> {});
        assertThat(run(50).up()).isTrue();
        table.received(peer.address().first(), new Probe(Probe.Kind.REQUEST, 0, 0, 0), now, (_, _, _) -> {});
        assertThat(run(15)).isNull();
    }

    @Test
    void removedRelayIsNoLongerSelected() {
        mtu[0] = 0;
        assertThat(run(2).link().relay().name()).isEqualTo("control-1");
        table.update(topology(self, peer, control(2)));
        assertThat(run(1).link().relay().name()).isEqualTo("control-2");
    }

    @Test
    void grantOutsideTheZoneAndZoneWithoutOwnGrantGiveNoPeers() {
        Grant lan = new Grant(
                "lan",
                "lan",
                "",
                peer.wireGuardKey(),
                peer.address(),
                Ipv4Range.of("192.168.1.0/24"),
                MemberRole.NODE,
                null);
        assertThat(topology(self, lan).peers()).isEmpty();
        assertThat(topology(peer).peers()).isEmpty();
    }

    private PathReport run(int seconds) {
        for (long end = now + seconds * 1_000_000L; now < end; now += TICK_MICROS) {
            while (!inFlight.isEmpty() && inFlight.getFirst().arrivalMicros <= now) {
                InFlight arrived = inFlight.removeFirst();
                table.received(arrived.peer, arrived.reply, arrived.arrivalMicros, (_, _, _) -> {});
            }
            table.tick(now, (to, link, probe) -> {
                ByteBuffer datagram = probe.encode();
                if (datagram.remaining() + 28 <= mtu[link.slot()] && random.nextDouble() >= loss) {
                    inFlight.add(new InFlight(
                            now + roundTripMicros,
                            to,
                            Probe.decode(datagram).orElseThrow().reply()));
                }
            });
        }
        return table.selected(peer).orElse(null);
    }

    private Topology topology(Grant... grants) {
        return Topology.of(
                Grants.config(self, SigningKey.generate().zoneKey(), List.of()),
                new Membership(1, List.of(grants), Set.of()),
                keyring);
    }

    private static Grant control(int number) {
        return Grants.control(
                "control-" + number, number, Grants.keyring().newest(), new Endpoint("192.0.2." + number, 21_820));
    }
}
