// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.mesh;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.bench.Benchmark;
import net.statemesh.bench.Figures;
import net.statemesh.machine.SystemProgram;
import net.statemesh.mesh.Mesh;
import net.statemesh.mesh.lab.Grants;
import net.statemesh.mesh.membership.Endpoint;
import net.statemesh.mesh.membership.Grant;
import net.statemesh.mesh.membership.Membership;
import net.statemesh.mesh.membership.SigningKey;
import net.statemesh.mesh.membership.WireGuardSecret;
import net.statemesh.mesh.membership.ZoneKey;
import net.statemesh.mesh.state.MeshFolder;

/**
 * Compares the mesh on the kernel's WireGuard with hand-configured WireGuard and the bare link, in a QEMU guest. The script
 * {@code tests/acceptance/kernel-mesh} takes the samples. It needs root and Debian 12.
 */
public final class KernelMeshBenchmark implements Benchmark {
    private static final int ROUNDS = Integer.getInteger("bench.rounds", 5);
    private static final Duration LIMIT = Duration.ofMinutes(40);
    private static final List<String> PEERS = List.of("plain-wireguard", "bare-link");

    @Override
    public String name() {
        return "mesh-kernel";
    }

    @Override
    public void run(Figures out) throws IOException, InterruptedException {
        try (ScratchFolder folder = new ScratchFolder()) {
            writeNodes(folder.path());
            MeshJar.write(folder.path().resolve("mesh.jar"));
            ProcessBuilder script = new ProcessBuilder(
                            System.getProperty("statemesh.root", ".") + "/tests/acceptance/kernel-mesh",
                            folder.path().toString(),
                            System.getProperty("java.home") + "/bin/java",
                            Integer.toString(ROUNDS))
                    .redirectError(ProcessBuilder.Redirect.INHERIT);
            SystemProgram.Result result = SystemProgram.of(script).limit(LIMIT).run();
            if (!result.succeeded()) {
                throw new IOException("kernel-mesh failed with exit code " + result.exitCode() + ".");
            }
            report(out, result.output());
        }
    }

    /** The nodes start from their stored membership, as after a reboot. This saves the guest a control machine and TLS. */
    private static void writeNodes(Path folder) throws IOException {
        MeshFolder client = new MeshFolder(folder.resolve("client"));
        MeshFolder server = new MeshFolder(folder.resolve("server"));
        Grant control = Grants.control("control", 1, WireGuardSecret.generate().publicKey(), endpoint(1));
        Grant clientGrant = Grants.node("client", 2, client.ensureKey());
        Grant serverGrant = Grants.node("server", 3, server.ensureKey());
        ZoneKey zoneKey = SigningKey.generate().zoneKey();
        client.configure(Grants.config(clientGrant, zoneKey, List.of(endpoint(1))));
        server.configure(Grants.config(serverGrant, zoneKey, List.of(endpoint(1))));
        for (MeshFolder node : List.of(client, server)) {
            node.save(new Membership(1, List.of(control, clientGrant, serverGrant), Set.of()));
            node.saveEndpoints(Map.of("client", List.of(endpoint(2)), "server", List.of(endpoint(3))));
        }
    }

    private static Endpoint endpoint(int host) {
        return new Endpoint("198.51.100." + host, Mesh.DEFAULT_PORT);
    }

    /** Prints the results of the script's samples. */
    static void report(Figures out, String samples) throws IOException {
        double meshMillis = rounds(out, samples, "mesh", "round-trip", "ms");
        for (String peer : PEERS) {
            double peerMillis = rounds(out, samples, peer, "round-trip", "ms");
            out.figure("kernel-mesh-round-trip-added-to-" + peer, meshMillis - peerMillis, "ms");
        }
        for (String measurement : List.of("throughput", "throughput-at-10-mbit")) {
            double meshMegabits = rounds(out, samples, "mesh", measurement, "Mbit/s");
            for (String peer : PEERS) {
                double peerMegabits = rounds(out, samples, peer, measurement, "Mbit/s");
                out.ratio("kernel-mesh-" + measurement + "-to-" + peer, meshMegabits / peerMegabits);
            }
        }
    }

    /** Prints the range of the rounds, and returns their median. A round's value is the median of its line. */
    private static double rounds(Figures out, String samples, String path, String measurement, String unit)
            throws IOException {
        String prefix = path + " " + measurement + " ";
        double[] values = samples.lines()
                .filter(line -> line.startsWith(prefix))
                .mapToDouble(line -> Figures.median(
                        Stream.of(line.substring(prefix.length()).strip().split(" ", -1))
                                .mapToDouble(Double::parseDouble)
                                .toArray()))
                .toArray();
        if (values.length == 0) {
            throw new IOException("The guest printed no " + measurement + " for the path " + path + ".");
        }
        out.rounds("kernel-" + path + "-" + measurement, values, unit);
        return Figures.median(values);
    }
}
