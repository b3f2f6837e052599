// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that loses its network but keeps running. */
abstract class NodePartition extends ZoneSubject<Zone> {
    NodePartition(Zone zone) {
        super(zone);
    }

    @Test
    void aStatefulSetNeverHasTwoProcessesOfOnePod(@TempDir Path folder) throws IOException {
        String marker = UUID.randomUUID().toString();
        Path manifest = Files.writeString(folder.resolve("single.yaml"), """
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: single}
                spec:
                  selector: {matchLabels: {app: single}}
                  template:
                    metadata: {labels: {app: single}}
                    spec: {terminationGracePeriodSeconds: 1, containers: [{name: main, image: '%s', command: [busybox, httpd, -f, -p, '8080', -r, %s]}]}
                """.formatted(image(), marker));
        zone.kubectl("apply", "-f", manifest.toString()).succeeded();
        List<Long> first = await().until(() -> processes(marker), pids -> !pids.isEmpty());
        String node = nodeOfPod();

        zone.admin().ok("dev", "node", "isolate", node);
        try {
            await().until(() -> processes(marker), pids -> !pids.isEmpty() && !pids.equals(first));
            assertThat(nodeOfPod()).isNotEqualTo(node);
            Path kubeletLog = zone.folder().resolve("nodes/" + node + "/var/lib/statemesh/services/logs/kubelet.log");
            await().until(() -> processes(marker).size() == 1
                    && Files.readString(kubeletLog).contains("may have been replaced"));
        } finally {
            zone.startNode(node);
        }

        await().until(() -> processes(marker).size() == 1
                && zone.admin()
                        .kubectl("get", "node", node, "-o", "jsonpath={..conditions[?(@.type=='Alive')].status}")
                        .out()
                        .equals("True"));
        zone.kubectl("delete", "statefulset/single", "--cascade=foreground").succeeded();
    }

    private String nodeOfPod() {
        return zone.kubectl("get", "pod/single-0", "-o", "jsonpath={.spec.nodeName}")
                .succeeded();
    }

    /** Fails if there are several. */
    private static List<Long> processes(String marker) {
        List<Long> pids = ProcessHandle.allProcesses()
                .filter(process -> process.info().commandLine().orElse("").contains(marker))
                .map(ProcessHandle::pid)
                .toList();
        assertThat(pids).as("processes of the pod").hasSizeLessThan(2);
        return pids;
    }
}
