// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.failover;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import net.statemesh.bench.Benchmark;
import net.statemesh.bench.Figures;

/**
 * Measures the time from {@code kubectl run} to a pod's first output, with and without a user namespace. It needs root and containerd 2.
 * A pod's status would hide the difference, because the kubelet updates it only once a second.
 */
public final class PodStartBenchmark implements Benchmark {
    private static final int ROUNDS = Integer.getInteger("bench.rounds", 7);
    private static final String ALL_HOST_IDS = "4294967295";
    private static final String RUN_POD = """
            set -e
            image=$(kubectl get pods -o 'jsonpath={.items[0].spec.containers[0].image}')
            date -u +%FT%T.%NZ
            kubectl run "$1" --image "$image" --restart Never --overrides "$2" --command -- busybox cat /proc/self/uid_map >/dev/null
            kubectl wait "pod/$1" --for 'jsonpath={.status.phase}=Succeeded' --timeout 2m >/dev/null
            kubectl logs "$1" --timestamps
            """;

    @Override
    public String name() {
        return "pod-start";
    }

    @Override
    public void run(Figures out) throws IOException {
        double[] isolated = new double[ROUNDS];
        double[] plain = new double[ROUNDS];
        try (PackagedZone zone = new PackagedZone(PackagedZone.onKubernetes("--nodes=1"))) {
            for (int round = 0; round < ROUNDS; round++) {
                isolated[round] = secondsToStart(zone, "isolated-" + round, false);
                plain[round] = secondsToStart(zone, "plain-" + round, true);
            }
        }
        out.rounds(name() + "-user-namespace", isolated, "s");
        out.rounds(name() + "-host-users", plain, "s");
        out.figure(name() + "-added", Figures.median(isolated) - Figures.median(plain), "s");
    }

    private static double secondsToStart(PackagedZone zone, String pod, boolean hostUsers) throws IOException {
        String overrides =
                "{\"spec\": {\"nodeName\": \"%s\", \"hostUsers\": %b, \"automountServiceAccountToken\": false}}"
                        .formatted(zone.nodes().getFirst(), hostUsers);
        ProcessBuilder script = new ProcessBuilder("sh", "-c", RUN_POD, "sh", pod, overrides)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        script.environment().put("KUBECONFIG", zone.kubeconfig().toString());
        String output = zone.product().run(script);
        if (output.endsWith(ALL_HOST_IDS) != hostUsers) {
            throw new IOException(
                    "The pod %s ignored hostUsers: %b. Its output was: %s".formatted(pod, hostUsers, output));
        }
        String[] times = output.split("\\s+", 3);
        return Duration.between(Instant.parse(times[0]), Instant.parse(times[1]))
                        .toMillis()
                / 1e3;
    }
}
