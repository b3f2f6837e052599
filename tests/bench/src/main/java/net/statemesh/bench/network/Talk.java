// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.network;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.datapath.traffic.NetworkNamespace;
import net.statemesh.machine.Json;
import net.statemesh.machine.SystemProgram;

/** What can be measured between the two of a scene. */
enum Talk {
    TCP_LATENCY("us") {
        @Override
        double between(Scene scene) throws IOException, InterruptedException {
            return latency(scene, "tcp_lat");
        }
    },
    UDP_LATENCY("us") {
        @Override
        double between(Scene scene) throws IOException, InterruptedException {
            return latency(scene, "udp_lat");
        }
    },
    THROUGHPUT("Gbit/s") {
        @Override
        double between(Scene scene) throws IOException, InterruptedException {
            String said = run(
                    scene.client(),
                    "iperf3",
                    "--json",
                    "--affinity",
                    "0,1",
                    "--time",
                    SECONDS,
                    "--client",
                    scene.address(),
                    "--port",
                    Ports.IPERF + "");
            return Json.standard()
                            .readTree(said)
                            .at("/end/sum_received/bits_per_second")
                            .asDouble()
                    / 1e9;
        }
    },
    NEW_CONNECTION("us") {
        @Override
        double between(Scene scene) throws IOException {
            try (ServerSocketChannel listener = scene.server()
                    .in(() -> ServerSocketChannel.open(StandardProtocolFamily.INET)
                            .bind(new InetSocketAddress(Ports.CONNECTIONS)))) {
                long start = System.nanoTime();
                scene.client().in(() -> {
                    for (int i = 0; i < CONNECTIONS; i++) {
                        try (SocketChannel client = SocketChannel.open(StandardProtocolFamily.INET)) {
                            // no remains of it keep ports from being used again
                            client.setOption(StandardSocketOptions.SO_LINGER, 0);
                            client.connect(new InetSocketAddress(scene.address(), Ports.CONNECTIONS));
                            listener.accept().close();
                        }
                    }
                    return true;
                });
                return (System.nanoTime() - start) / 1e3 / CONNECTIONS;
            }
        }
    };

    private static final int CONNECTIONS = 2_000;
    private static final String SECONDS = "1";
    private static final Pattern MICROSECONDS = Pattern.compile("latency += +([\\d.]+) us");

    private final String unit;

    Talk(String unit) {
        this.unit = unit;
    }

    abstract double between(Scene scene) throws IOException, InterruptedException;

    String unit() {
        return unit;
    }

    /** The programs that answer; the caller ends them. */
    static List<Process> answering(Scene scene) throws IOException {
        List<Process> programs = new ArrayList<>();
        for (List<String> command : List.of(
                List.of("qperf", "--listen_port", Ports.QPERF + ""),
                List.of("iperf3", "--server", "--port", Ports.IPERF + ""))) {
            programs.add(new ProcessBuilder(inside(scene.server(), command))
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start());
        }
        return programs;
    }

    private static double latency(Scene scene, String test) throws IOException, InterruptedException {
        String said = run(
                scene.client(),
                "qperf",
                "--loc_cpu_affinity",
                "0",
                "--rem_cpu_affinity",
                "1",
                "--listen_port",
                Ports.QPERF + "",
                "--ip_port",
                Ports.QPERF_TEST + "",
                "--time",
                SECONDS,
                scene.address(),
                test);
        Matcher latency = MICROSECONDS.matcher(said);
        if (!latency.find()) {
            throw new IOException("qperf said no latency in us: " + said);
        }
        return Double.parseDouble(latency.group(1));
    }

    private static String run(NetworkNamespace home, String... words) throws IOException, InterruptedException {
        SystemProgram.Result ended =
                SystemProgram.of(inside(home, List.of(words))).run();
        if (!ended.succeeded()) {
            throw new IOException(String.join(" ", words) + ": " + ended.output());
        }
        return ended.output();
    }

    private static List<String> inside(NetworkNamespace home, List<String> command) {
        List<String> whole = new ArrayList<>(List.of("ip", "netns", "exec", home.name()));
        whole.addAll(command);
        return whole;
    }
}
