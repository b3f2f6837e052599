// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.mesh;

import java.util.List;
import net.statemesh.bench.Benchmark;
import net.statemesh.bench.Figures;
import net.statemesh.machine.Json;
import net.statemesh.mesh.lab.Lab;
import net.statemesh.mesh.lab.Machine;
import net.statemesh.mesh.lab.Member;
import net.statemesh.node.service.EgressLab;

/** Compares a pod's throughput to the Internet with that from its node to a gateway. It needs what {@link MeshBenchmark} needs. */
public final class EgressBenchmark implements Benchmark {
    private static final int ROUNDS = Integer.getInteger("bench.rounds", 5);
    private static final String IN_POD = "nsenter --net=/run/netns/client ";

    @Override
    public String name() {
        return "egress";
    }

    @Override
    public void run(Figures out) throws Exception {
        try (ScratchFolder folder = new ScratchFolder();
                Lab mesh = new Lab(folder.path(), 1_500);
                EgressLab lab = new EgressLab(mesh, folder.path())) {
            Machine node = lab.node.machine();
            Member gateway = lab.gateways.getFirst();
            lab.gateways.getLast().close();
            lab.enable();
            MeshBenchmark.waitUntil(lab::nodeIsReady);
            lab.pod("default", "client");
            for (Machine server : List.of(gateway.machine(), lab.internet)) {
                server.spawn("iperf3 --server", gateway.log());
                MeshBenchmark.waitUntil(() -> !server.sh("ss -Hltn sport 5201").isEmpty());
            }
            MeshBenchmark.waitUntil(() -> node.sh(IN_POD + "ping -c 1 -W 1 " + EgressLab.SERVER + " || true")
                            .contains(" 1 received")
                    && node.sh("ip route get " + gateway.address()).contains("mtu 1440"));
            compare(out, "upload", node, gateway, "iperf3 --json --time 3 --client ");
            compare(out, "download", node, gateway, "iperf3 --json --time 3 --reverse --client ");
        }
    }

    private static void compare(Figures out, String direction, Machine node, Member gateway, String client)
            throws Exception {
        List<String> commands = List.of(IN_POD + client + EgressLab.SERVER, client + gateway.address());
        double[][] megabits = new double[2][ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            for (int side = 0; side < 2; side++) {
                megabits[side][round] = Json.treeOrMissing(node.sh(commands.get(side)))
                                .requiredAt("/end/sum_received/bits_per_second")
                                .asDouble()
                        / 1e6;
            }
        }
        out.rounds("egress-" + direction, megabits[0], "Mbit/s");
        out.rounds("egress-mesh-" + direction, megabits[1], "Mbit/s");
        out.ratio("egress-" + direction, Figures.median(megabits[0]) / Figures.median(megabits[1]));
    }
}
