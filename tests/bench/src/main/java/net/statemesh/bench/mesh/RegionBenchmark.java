// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.mesh;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.statemesh.api.SystemNames;
import net.statemesh.bench.Benchmark;
import net.statemesh.bench.Figures;
import net.statemesh.gateway.lab.LabPod;
import net.statemesh.gateway.lab.LabZone;
import net.statemesh.machine.Json;
import net.statemesh.mesh.lab.Lab;
import net.statemesh.mesh.lab.Machine;
import net.statemesh.mesh.membership.WireGuardSecret;

/**
 * Compares traffic between pods of two zones with hand-configured WireGuard, and measures a revocation and the loss of a zone. It needs
 * root, iperf3 and the packages of the gateway's tests.
 */
public final class RegionBenchmark implements Benchmark {
    private static final int ROUNDS = Integer.getInteger("bench.rounds", 7);
    /** A packet passes a node, two gateways and another node. */
    private static final int MACHINES = 4;

    private static final int FIRST_HOST = 200;

    @Override
    public String name() {
        return "region";
    }

    @Override
    public void run(Figures out) throws Exception {
        try (ScratchFolder folder = new ScratchFolder();
                Lab lab = new Lab(folder.path(), 1_500);
                LabZone a = new LabZone(lab, folder.path(), "a", 1);
                LabZone b = new LabZone(lab, folder.path(), "b", 2)) {
            LabPod client = connect(a, b);
            LabPod server = connect(b, a);
            a.failOver("shop", b, "shop");
            b.failOver("shop", a, "shop");
            a.await("the link", () -> client.calls(server.address(), 2));
            compare(
                    out,
                    handConfigured(lab, folder.path().resolve("iperf.log")),
                    client,
                    server,
                    folder.path().resolve("iperf.log"));

            long start = System.nanoTime();
            b.allow("shop", "a.nobody");
            b.await(
                    "the revocation",
                    () -> !b.control.sh("nft list table ip statemesh-region").contains("project-shop"));
            out.figure("region-revocation", (System.nanoTime() - start) / 1e9, "s");

            a.await(
                    "both zones",
                    () -> a.regionalHost().orElseThrow().addresses().contains(b.publicAddress));
            start = System.nanoTime();
            b.control.sh("ip link set wan down");
            a.await(
                    "the failover",
                    () -> !a.regionalHost().orElseThrow().addresses().contains(b.publicAddress));
            out.figure("region-lost-zone-leaves-dns", (System.nanoTime() - start) / 1e9, "s");
        }
    }

    static LabPod connect(LabZone zone, LabZone other) throws Exception {
        zone.seeRegistry(zone.entry, other.entry);
        LabPod pod = zone.project("shop");
        zone.allow(SystemNames.NAMESPACE, other.name);
        zone.allow("shop", other.name + ".shop");
        return pod;
    }

    private static void compare(Figures out, Machine plain, LabPod client, LabPod server, Path log) throws Exception {
        server.node().spawn(server.inside("iperf3 --server"), log);
        MeshBenchmark.waitUntil(() -> !server.sh("ss -Hltn sport 5201").isEmpty() && plain.reaches("172.16.0.3"));
        String iperf = "iperf3 --json --time 3 --client ";
        List<Callable<String>> paths = List.of(
                () -> client.sh(iperf + server.address()),
                () -> plain.sh(iperf + "172.16.0.3"),
                () -> plain.sh(iperf + "172.16.0.1"));
        double[][] megabits = new double[paths.size()][ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            for (int turn = 0; turn < paths.size(); turn++) {
                int path = (round + turn) % paths.size();
                megabits[path][round] = Json.standard()
                                .readTree(paths.get(path).call())
                                .requiredAt("/end/sum_received/bits_per_second")
                                .asDouble()
                        / 1e6;
            }
        }
        out.figure("region-throughput", Figures.median(megabits[0]), "Mbit/s");
        out.ratio(
                "region-to-plain-wireguard-on-the-same-path",
                Figures.median(megabits[0]) / Figures.median(megabits[1]));
        out.ratio("region-to-one-plain-wireguard-tunnel", Figures.median(megabits[0]) / Figures.median(megabits[2]));
    }

    /** Connects machines without filters in a row, with one tunnel between neighbours, and returns the first. */
    private static Machine handConfigured(Lab lab, Path log) throws Exception {
        List<WireGuardSecret> keys =
                Stream.generate(WireGuardSecret::generate).limit(MACHINES).toList();
        List<Machine> machines = new ArrayList<>();
        for (int own = 0; own < MACHINES; own++) {
            Machine machine = lab.bareMachine(FIRST_HOST + own);
            for (int peer : IntStream.of(own - 1, own + 1)
                    .filter(each -> each >= 0 && each < MACHINES)
                    .toArray()) {
                machine.sh("""
                        own=%s peer=%s
                        ip link add wg$peer type wireguard || setsid --wait wireguard-go wg$peer
                        echo %s | wg set wg$peer listen-port 5182$peer private-key /dev/stdin peer %s endpoint %s:5182$own allowed-ips 172.16.0.0/24
                        ip address add 172.16.0.$own dev wg$peer
                        ip link set wg$peer up
                        ip route add %s dev wg$peer
                        """.formatted(
                                own,
                                peer,
                                keys.get(own).encoded(),
                                keys.get(peer).publicKey(),
                                lab.internet().address(FIRST_HOST + peer),
                                peer < own ? "172.16.0.0/32" : "172.16.0.0/24"));
            }
            machine.spawn("iperf3 --server", log);
            MeshBenchmark.waitUntil(() -> !machine.sh("ss -Hltn sport 5201").isEmpty());
            machines.add(machine);
        }
        return machines.getFirst();
    }
}
