// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.mesh;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import net.statemesh.bench.Benchmark;
import net.statemesh.bench.Figures;
import net.statemesh.gateway.lab.LabPod;
import net.statemesh.gateway.lab.LabZone;
import net.statemesh.mesh.lab.Lab;

/**
 * Disconnects the active one of three gateways, and measures the time until a pod of another zone can connect again. The peer is
 * keepalived with its default timers, which moves an address between the same machines. It needs root and keepalived.
 */
public final class GatewayFailoverBenchmark implements Benchmark {
    private static final int ROUNDS = Integer.getInteger("bench.rounds", 5);
    private static final int CANDIDATES = 3;
    private static final int FLOATING_HOST = 200;
    private static final String TIME_OF_SUCCESS =
            "timeout 60 sh -c 'until %s >/dev/null 2>&1; do :; done; date +%%s.%%N'";

    @Override
    public String name() {
        return "failover-gateway";
    }

    @Override
    public void run(Figures out) throws Exception {
        double[] gateway = new double[ROUNDS];
        double[] keepalived = new double[ROUNDS];
        try (ScratchFolder folder = new ScratchFolder();
                Lab lab = new Lab(folder.path(), 1_500);
                LabZone a = new LabZone(lab, folder.path(), "a", 1, CANDIDATES);
                LabZone b = new LabZone(lab, folder.path(), "b", 2);
                ExecutorService probes = Executors.newVirtualThreadPerTaskExecutor()) {
            LabPod server = RegionBenchmark.connect(a, b);
            LabPod client = RegionBenchmark.connect(b, a);
            String floating = lab.internet().address(FLOATING_HOST);
            startKeepalived(a, floating);
            for (int round = 0; round < ROUNDS; round++) {
                a.await(
                        "the first candidate",
                        () -> b.control.sh("wg show all endpoints").contains(a.publicAddress + ":")
                                && a.control.sh("ip address").contains(floating)
                                && client.calls(server.address(), 1));
                double lost = Double.parseDouble(a.control.sh("ip link set wan down; date +%s.%N"));
                Future<String> moved =
                        probes.submit(() -> b.control.sh(TIME_OF_SUCCESS.formatted("ping -c 1 -W 0.1 " + floating)));
                String connected = client.sh(TIME_OF_SUCCESS.formatted(
                        "socat -u /dev/null TCP:" + server.address() + ":8080,connect-timeout=0.1"));
                gateway[round] = Double.parseDouble(connected) - lost;
                keepalived[round] = Double.parseDouble(moved.get()) - lost;
                a.control.sh("ip link set wan up");
            }
        }
        out.rounds(name(), gateway, "s");
        out.rounds(name() + "-keepalived", keepalived, "s");
    }

    private static void startKeepalived(LabZone zone, String address) throws Exception {
        for (int index = 0; index < CANDIDATES; index++) {
            Path config =
                    Files.writeString(zone.folder.resolve("keepalived-" + index), """
                    vrrp_instance peer {
                      interface wan
                      virtual_router_id 1
                      priority %d
                      virtual_ipaddress {
                        %s
                      }
                    }
                    """.formatted(100 - index, address));
            zone.controls
                    .get(index)
                    .spawn(
                            "keepalived --dont-fork --log-console --vrrp -f %1$s -p %1$s.pid -r %1$s.vrrp"
                                    .formatted(config),
                            Path.of(config + ".log"));
        }
    }
}
