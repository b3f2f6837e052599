// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.mesh;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import net.statemesh.bench.Benchmark;
import net.statemesh.bench.Figures;
import net.statemesh.mesh.lab.Lab;
import net.statemesh.mesh.lab.Machine;
import net.statemesh.mesh.lab.Member;
import net.statemesh.mesh.membership.MeshJson;
import net.statemesh.mesh.membership.WireGuardSecret;
import net.statemesh.mesh.status.PeerStatus;

/**
 * Compares the mesh with hand-configured WireGuard on two other machines, and measures roaming, key rotation and revocation. It needs
 * root, iperf3 and the packages of the mesh's tests.
 */
public final class MeshBenchmark implements Benchmark {
    private static final int ROUNDS = Integer.getInteger("bench.rounds", 7);
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String PLAIN_SERVER = "172.16.0.202";
    private static final Pattern ROUND_TRIP = Pattern.compile("time=([\\d.]+)");
    private static final Pattern REPLY_TIME = Pattern.compile("\\[([\\d.]+)] \\d+ bytes");

    private interface Event {
        void cause() throws Exception;
    }

    @Override
    public String name() {
        return "mesh";
    }

    @Override
    public void run(Figures out) throws Exception {
        try (ScratchFolder folder = new ScratchFolder();
                Lab lab = new Lab(folder.path(), 1_500)) {
            lab.control("control");
            try (Member client = lab.node("client", lab.internet());
                    Member server = lab.node("server", lab.internet())) {
                awaitDirect(client, server);
                compare(out, lab, client, server);
            }
            Member home = lab.node("home", lab.nat(false));
            Member office = lab.node("office", lab.nat(false));
            double[] roaming = new double[ROUNDS];
            for (int round = 0; round < ROUNDS; round++) {
                String address = lab.internet().address(100 + round);
                roaming[round] = outageSeconds(office, home, () -> {
                    home.segment().renumber(address);
                    waitUntil(() -> office.view(home)
                            .activePath()
                            .filter(path -> path.endpoint().startsWith(address))
                            .isPresent());
                });
            }
            out.figure("mesh-roaming-outage-median", Figures.median(roaming), "s");
            out.figure("mesh-roaming-outage-max", Arrays.stream(roaming).max().orElseThrow(), "s");
            out.figure(
                    "mesh-key-rotation-outage",
                    outageSeconds(office, home, () -> home.control().rotateKey(PATIENCE)),
                    "s");
            out.figure("mesh-revocation", revocationSeconds(lab, home, office), "s");
        }
    }

    private static void compare(Figures out, Lab lab, Member client, Member server) throws Exception {
        WireGuardSecret clientKey = WireGuardSecret.generate();
        WireGuardSecret serverKey = WireGuardSecret.generate();
        List<Machine> clients = List.of(client.machine(), plain(lab, 201, clientKey, 202, serverKey));
        for (Machine machine : List.of(server.machine(), plain(lab, 202, serverKey, 201, clientKey))) {
            machine.spawn("iperf3 --server", server.log());
            waitUntil(() -> !machine.sh("ss -Hltn sport 5201").isEmpty());
        }
        List<String> servers = List.of(server.address(), PLAIN_SERVER);
        double[][] megabits = new double[2][ROUNDS];
        double[][] millis = new double[2][ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            for (int side : List.of(round % 2, 1 - round % 2)) {
                millis[side][round] = Figures.median(
                        numbers(ROUND_TRIP, clients.get(side).sh("ping -c 200 -i 0.005 " + servers.get(side))));
                String report = clients.get(side).sh("iperf3 --json --time 3 --client " + servers.get(side));
                megabits[side][round] = MeshJson.read(report.getBytes(StandardCharsets.UTF_8), JsonNode.class)
                                .requiredAt("/end/sum_received/bits_per_second")
                                .asDouble()
                        / 1e6;
            }
        }
        out.figure(
                "mesh-throughput-with-" + client.control().status().implementation(),
                Figures.median(megabits[0]),
                "Mbit/s");
        out.figure("plain-wireguard-throughput", Figures.median(megabits[1]), "Mbit/s");
        out.ratio("mesh-throughput", Figures.median(megabits[0]) / Figures.median(megabits[1]));
        out.figure("plain-wireguard-round-trip", Figures.median(millis[1]), "ms");
        out.figure("mesh-added-round-trip", Figures.median(millis[0]) - Figures.median(millis[1]), "ms");
        List<String> names = List.of("mesh", "plain-wireguard");
        for (int side = 0; side < names.size(); side++) {
            out.rounds(names.get(side) + "-throughput", megabits[side], "Mbit/s");
            out.rounds(names.get(side) + "-round-trip", millis[side], "ms");
        }
    }

    /** The machine has no rules or filters, and the best MTU for the link. */
    private static Machine plain(Lab lab, int host, WireGuardSecret key, int peer, WireGuardSecret peerKey)
            throws Exception {
        Machine machine = lab.bareMachine(host);
        machine.sh(
                """
                ip link add wg0 type wireguard || setsid --wait wireguard-go wg0
                echo %s | wg set wg0 listen-port 51820 private-key /dev/stdin peer %s endpoint %s:51820 allowed-ips 172.16.0.%s
                ip address add 172.16.0.%s/24 dev wg0
                ip link set wg0 mtu 1440 up
                """.formatted(key.encoded(), peerKey.publicKey(), lab.internet().address(peer), peer, host));
        return machine;
    }

    /** Returns the longest gap between replies to a pod that pings another every 20 ms. */
    private static double outageSeconds(Member from, Member to, Event event) throws Exception {
        double[] replies = pingDuring(from, to, () -> {
            event.cause();
            awaitDirect(from, to);
            from.pod().sh("ping -c 3 " + to.podAddress());
        });
        return IntStream.range(1, replies.length)
                .mapToDouble(i -> replies[i] - replies[i - 1])
                .max()
                .orElseThrow();
    }

    /** Returns the time to the last reply that a node receives although it ignores its revocation. */
    private static double revocationSeconds(Lab lab, Member revoked, Member peer) throws Exception {
        AtomicLong startMillis = new AtomicLong();
        double[] replies = pingDuring(revoked, peer, () -> {
            revoked.killProcess();
            startMillis.set(System.currentTimeMillis());
            lab.grants().change(all -> all, revoked.grant().id());
            waitUntil(() -> !revoked.pod().reaches(peer.podAddress()));
        });
        return replies[replies.length - 1] - startMillis.get() / 1e3;
    }

    private static double[] pingDuring(Member from, Member to, Event event) throws Exception {
        awaitDirect(from, to);
        Path log = Files.writeString(from.log().resolveSibling("ping"), "");
        String process = from.pod().spawn("stdbuf -oL ping -D -i 0.02 " + to.podAddress(), log);
        waitUntil(() -> numbers(REPLY_TIME, Files.readString(log)).length > 0);
        event.cause();
        from.pod().sh("kill " + process);
        return numbers(REPLY_TIME, Files.readString(log));
    }

    private static void awaitDirect(Member one, Member other) throws Exception {
        one.control().awaitConnected(PATIENCE);
        other.control().awaitConnected(PATIENCE);
        waitUntil(
                () -> isDirect(one, other) && isDirect(other, one) && one.pod().reaches(other.podAddress()));
    }

    private static boolean isDirect(Member from, Member to) {
        return from.control()
                .status()
                .peer(to.address())
                .flatMap(PeerStatus::activePath)
                .filter(path -> path.relay().isEmpty() && path.mtu() == 1_440)
                .isPresent();
    }

    private static double[] numbers(Pattern pattern, String text) {
        return pattern.matcher(text)
                .results()
                .mapToDouble(match -> Double.parseDouble(match.group(1)))
                .toArray();
    }

    static void waitUntil(Callable<Boolean> condition) throws Exception {
        long start = System.nanoTime();
        while (!condition.call()) {
            if (System.nanoTime() - start > PATIENCE.toNanos()) {
                throw new IOException("the mesh did not reach the expected state within " + PATIENCE);
            }
            Thread.sleep(100);
        }
    }
}
