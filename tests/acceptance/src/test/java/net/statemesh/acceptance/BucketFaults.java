// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Kills the object server and powers off nodes under load. The property {@code statemesh.bucket.faults} sets how often. */
@Timeout(7200)
abstract class BucketFaults extends ZoneSubject<EmbeddedZone> {
    private static final int FAULTS = Integer.getInteger("statemesh.bucket.faults", 3);
    private static final int WRITES_BETWEEN_FAULTS = 20;

    BucketFaults(EmbeddedZone zone) {
        super(zone);
    }

    @Test
    void noAcknowledgedObjectIsLostOrPartial() throws IOException {
        ok("buckets", "create", "ledger", "--timeout", "9m");
        BucketClient client = BucketClient.of(zone.owner(), "default", "ledger", "default");
        Path journal = Files.createFile(zone.home().resolve("acknowledged"));
        try (Companion _ = client.load(journal)) {
            awaitWrites(journal);
            for (int fault = 0; fault < FAULTS; fault++) {
                Instant start = Instant.now();
                String kind = inject(fault, journal);
                System.out.printf(
                        "bucket_fault %d %s %d ms%n",
                        fault + 1, kind, Duration.between(start, Instant.now()).toMillis());
            }
        }
        String objects = client.boto("verify", journal.toString()).succeeded().strip();
        System.out.printf("bucket_faults %d acknowledged_objects %s%n", FAULTS, objects);
        ok("buckets", "delete", "ledger", "--force", "--yes");
    }

    private String inject(int fault, Path journal) throws IOException {
        if (fault % 3 == 0) {
            // A new pod, because the restarts of one container are delayed more each time.
            String pod = Replicas.names(zone, BucketLife.SERVER).getFirst();
            serverProcess(pod).destroyForcibly();
            zone.kubectl("delete", "pod", pod, "--wait=false").succeeded();
            awaitWrites(journal);
            return "server-killed";
        }
        String own = awaitReady(BucketLife.SERVER, 1).getFirst();
        boolean isOwn = fault % 3 == 1;
        String node = isOwn
                ? own
                : zone.nodes().stream()
                        .filter(other -> !other.equals(own))
                        .findFirst()
                        .orElseThrow();
        zone.killNode(node);
        awaitWrites(journal);
        zone.startNode(node);
        await().untilAsserted(() -> assertThat(zone.kubectl("get", "volumes", "-o", "jsonpath={.items[*].status.phase}")
                        .succeeded())
                .contains("Healthy")
                .doesNotContain("Degraded", "Unavailable"));
        await().until(() -> Replicas.names(zone, BucketLife.SERVER).size() == 1);
        return isOwn ? "server-node-powered-off" : "replica-node-powered-off";
    }

    /** Finds the process by its container's control group, so that no other zone is affected. */
    private ProcessHandle serverProcess(String pod) {
        String container = zone.kubectl("get", "pod", pod, "-o", "jsonpath={.status.containerStatuses[0].containerID}")
                .succeeded()
                .replace("containerd://", "");
        assertThat(container).matches("[0-9a-f]{64}");
        return ProcessHandle.allProcesses()
                .filter(process -> controlGroups(process).contains(container))
                .findFirst()
                .orElseThrow();
    }

    private static String controlGroups(ProcessHandle process) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(process.pid()), "cgroup"));
        } catch (IOException _) {
            return "";
        }
    }

    private static void awaitWrites(Path journal) throws IOException {
        int wanted = Files.readAllLines(journal).size() + WRITES_BETWEEN_FAULTS;
        await().atMost(Duration.ofMinutes(4))
                .until(() -> Files.readAllLines(journal).size() >= wanted);
    }
}
