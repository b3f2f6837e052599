// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The replicas of an application that mounts a file system at {@code /data}, and the processes behind them. */
record SharingReplicas(Zone zone, String application) {
    /** A ready replica. */
    record Replica(Zone zone, String name, String uid, String node) {
        Shell.Result attempt(String script) {
            return zone.kubectl("exec", name, "--", "sh", "-c", script);
        }

        String run(String script) {
            return attempt(script).succeeded();
        }

        /** Runs a script until the result is closed, and appends its output to a file. */
        Companion start(Path output, String script) {
            return Companion.process(
                    output,
                    "kubectl",
                    "--kubeconfig",
                    zone.owner().kubeconfig().toString(),
                    "exec",
                    name,
                    "--",
                    "sh",
                    "-c",
                    script);
        }

        Optional<ProcessHandle> daemon() {
            return processes("cmdline", "-Dstatemesh.pod=" + uid)
                    .filter(process -> process.info().command().orElse("").endsWith("/java"))
                    .findFirst();
        }

        /** Returns the processes in the pod's control group. */
        List<ProcessHandle> processes() {
            return processes("cgroup", "pod" + uid).toList();
        }

        private static Stream<ProcessHandle> processes(String file, String text) {
            return ProcessHandle.allProcesses().filter(process -> {
                try {
                    return Files.readString(Path.of("/proc/" + process.pid(), file), StandardCharsets.ISO_8859_1)
                            .contains(text);
                } catch (IOException _) {
                    return false;
                }
            });
        }
    }

    /** Waits until exactly so many replicas are ready. */
    List<Replica> await(int count) {
        return ZoneSubject.await()
                .atMost(Duration.ofMinutes(5))
                .until(this::ready, replicas -> replicas.size() == count);
    }

    private List<Replica> ready() {
        return zone.kubectl("get", "pods", "-o", "json", "-l", "statemesh.net/application=" + application)
                .json()
                .path("items")
                .valueStream()
                .filter(pod -> !pod.path("metadata").has("deletionTimestamp")
                        && pod.at("/status/containerStatuses/0/ready").asBoolean())
                .map(pod -> new Replica(
                        zone,
                        pod.at("/metadata/name").asText(),
                        pod.at("/metadata/uid").asText(),
                        pod.at("/spec/nodeName").asText()))
                .toList();
    }
}
