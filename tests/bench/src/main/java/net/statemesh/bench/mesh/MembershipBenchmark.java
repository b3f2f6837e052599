// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.mesh;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.statemesh.bench.Benchmark;
import net.statemesh.bench.Figures;
import net.statemesh.machine.Parts;
import net.statemesh.mesh.distribution.MembershipClient;
import net.statemesh.mesh.distribution.MembershipServer;
import net.statemesh.mesh.distribution.MembershipStore;
import net.statemesh.mesh.lab.FileGrants;
import net.statemesh.mesh.lab.Grants;
import net.statemesh.mesh.membership.Conflicts;
import net.statemesh.mesh.membership.Endpoint;
import net.statemesh.mesh.membership.Grant;
import net.statemesh.mesh.membership.Membership;
import net.statemesh.mesh.membership.ZoneKey;
import net.statemesh.mesh.state.Keyring;

/**
 * Measures how long a change takes to reach 2,000 members. Each is a real client with its own TLS connection on loopback, and verifies
 * and applies the change. They share this JVM with the server, and configure no interfaces.
 */
public final class MembershipBenchmark implements Benchmark {
    private static final int MEMBERS = Integer.getInteger("bench.members", 2_000);
    private static final int ROUNDS = Integer.getInteger("bench.rounds", 10);
    private static final int WARM_UP_ROUNDS = 3;
    /** The server limits the concurrent handshakes from one address. */
    private static final int CONNECT_BATCH = 16;

    @Override
    public String name() {
        return "mesh-membership";
    }

    @Override
    public void run(Figures out) throws Exception {
        List<Keyring> keyrings = Stream.generate(Grants::keyring).limit(MEMBERS).toList();
        List<Grant> grants = new ArrayList<>(IntStream.range(0, MEMBERS)
                .mapToObj(i -> Grants.node("node-" + i, i, keyrings.get(i).newest()))
                .toList());
        MembershipStore zone = new MembershipStore(new Membership(1, grants, Set.of()));
        BlockingQueue<Long> arrivalNanos = new LinkedBlockingQueue<>();
        try (ScratchFolder folder = new ScratchFolder();
                Parts parts = new Parts()) {
            FileGrants source = FileGrants.create(folder.path());
            ZoneKey key = source.signingKey().zoneKey();
            InetAddress loopback = InetAddress.getLoopbackAddress();
            Endpoint server = new Endpoint(
                    loopback.getHostAddress(),
                    parts.keep(new MembershipServer(
                                    new InetSocketAddress(loopback, 0), source.signingKey(), zone, source))
                            .port());
            List<MembershipClient> connecting = new ArrayList<>();
            for (int i = 0; i < MEMBERS; i++) {
                Keyring keyring = keyrings.get(i);
                MembershipStore member = new MembershipStore(zone.current());
                member.onChange(() -> arrivalNanos.add(System.nanoTime()));
                connecting.add(parts.keep(new MembershipClient(
                        server, Grants.config(grants.get(i), key, List.of()), () -> keyring, member)));
                if (connecting.size() == CONNECT_BATCH || i == MEMBERS - 1) {
                    MeshBenchmark.waitUntil(() -> connecting.stream()
                            .allMatch(client -> client.problem().isEmpty()));
                    connecting.clear();
                }
            }
            List<Double> millis = new ArrayList<>();
            for (int round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
                arrivalNanos.clear();
                grants.add(Grants.node(grants.size()));
                long start = System.nanoTime();
                Membership next = new Membership(zone.current().version() + 1, grants, Set.of());
                zone.offer(Conflicts.resolve(zone.current(), next, System.err::println));
                MeshBenchmark.waitUntil(() -> arrivalNanos.size() == MEMBERS);
                if (round >= 0) {
                    arrivalNanos.forEach(at -> millis.add((at - start) / 1e6));
                }
            }
            Collections.sort(millis);
            out.figure("mesh-members", MEMBERS, "members");
            out.figure("mesh-change-p50", millis.get(millis.size() / 2), "ms");
            out.figure("mesh-change-p99", millis.get(millis.size() * 99 / 100), "ms");
        }
    }
}
