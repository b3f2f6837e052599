// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import net.statemesh.acceptance.SharingReplicas.Replica;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills processes and powers off nodes while two replicas write to a file system in the zone's bucket. The property
 * {@code statemesh.files.faults} sets the number of faults.
 */
abstract class FileSystemFaults extends ZoneSubject<EmbeddedZone> {
    private static final int FAULTS = Integer.getInteger("statemesh.files.faults", 6);
    private static final Pattern ACKNOWLEDGED = Pattern.compile("(?m)^\\p{XDigit}{64}  /data/\\S+\\n");

    /** Prints a file's checksum only after its fsync has succeeded, so every line that arrives is an acknowledged file. */
    private static final String WRITER = """
            busybox mkdir -p /tmp; n=0
            while :; do
              n=$((n + 1)); file=/data/%1$s-$n
              busybox head -c $((n * 7919 %% 200000 + 1)) /dev/urandom >/tmp/%1$s
              sum=$(busybox sha256sum </tmp/%1$s)
              busybox dd if=/tmp/%1$s of=$file bs=64k conv=fsync 2>/dev/null && echo "${sum%%%% *}  $file"
              busybox sleep 0.1
            done
            """;

    private enum Fault {
        DAEMON,
        METADATA_SERVICE,
        WRITER_NODE,
        OBJECT_SERVER,
        METADATA_NODE,
        DAEMON_AND_METADATA_SERVICE
    }

    FileSystemFaults(EmbeddedZone zone) {
        super(zone);
    }

    @Test
    @Timeout(value = 4, unit = TimeUnit.HOURS)
    void noFsyncedFileIsLost(@TempDir Path folder) throws IOException {
        ok("files", "create", "ledger", "--timeout=8m");
        ok("deploy", "writer", "--image", image(), "--replicas", "2", "--shared", "ledger:/data");
        SharingReplicas writers = new SharingReplicas(zone, "writer");
        StringBuilder acknowledged = new StringBuilder();
        for (int round = 0; round < FAULTS; round++) {
            Fault fault = Fault.values()[round % Fault.values().length];
            List<Replica> replicas = writers.await(2);
            Path victim = folder.resolve(round + "-victim");
            Path survivor = folder.resolve(round + "-survivor");
            try (Companion _ = replicas.getFirst().start(victim, WRITER.formatted(round + "a"));
                    Companion _ = replicas.getLast().start(survivor, WRITER.formatted(round + "b"))) {
                awaitWrites(victim, 3);
                awaitWrites(survivor, 3);
                inject(fault, replicas.getFirst());
                // This write waits until the file system has recovered.
                await().atMost(Duration.ofMinutes(5))
                        .untilAsserted(() -> writers.await(2)
                                .forEach(replica -> replica.run("echo alive | busybox dd of=/data/alive conv=fsync")));
            }
            writers.await(2)
                    .forEach(
                            replica -> replica.attempt(
                                    "busybox kill $(busybox grep -l 'sha25[6]sum' /proc/[0-9]*/cmdline | busybox cut -d/ -f3)"));
            String written = lines(victim) + lines(survivor);
            verify(writers.await(2).get(round % 2), Files.writeString(folder.resolve("round"), written));
            acknowledged.append(written);
            System.out.printf(
                    "file_system_fault %d %s files=%d%n",
                    round + 1, fault, acknowledged.toString().lines().count());
        }
        ok("apps", "restart", "writer");
        verify(writers.await(2).getFirst(), Files.writeString(folder.resolve("all"), acknowledged));
        ok("files", "fsck", "ledger", "--read-data");
    }

    private void inject(Fault fault, Replica writer) {
        switch (fault) {
            case DAEMON -> writer.daemon().orElseThrow().destroyForcibly();
            case METADATA_SERVICE -> kill("files-ledger");
            case OBJECT_SERVER -> kill("statemesh-objects");
            case WRITER_NODE -> powerCycle(writer.node());
            case METADATA_NODE ->
                powerCycle(new SharingReplicas(zone, "files-ledger")
                        .await(1)
                        .getFirst()
                        .node());
            case DAEMON_AND_METADATA_SERVICE -> {
                kill("files-ledger");
                writer.daemon().orElseThrow().destroyForcibly();
            }
        }
    }

    /** The container's other processes end with its first one. */
    private void kill(String application) {
        List<ProcessHandle> servers = new SharingReplicas(zone, application)
                .await(1).getFirst().processes().stream()
                        .filter(process -> process.info().command().orElse("").endsWith("/java"))
                        .toList();
        assertThat(servers).isNotEmpty().allMatch(ProcessHandle::destroyForcibly);
    }

    private void powerCycle(String node) {
        zone.killNode(node);
        await().untilAsserted(() -> assertThat(Replicas.readyOn(zone, "writer")).doesNotContain(node));
        zone.startNode(node);
    }

    private void verify(Replica replica, Path checksums) {
        zone.shell()
                .run(
                        "sh",
                        "-c",
                        "kubectl exec -i \"$0\" -- busybox sha256sum -c <\"$1\"",
                        replica.name(),
                        checksums.toString())
                .succeeded();
    }

    private static void awaitWrites(Path log, int count) {
        await().until(() -> lines(log).lines().count() >= count);
    }

    private static String lines(Path log) throws IOException {
        return ACKNOWLEDGED
                .matcher(Files.readString(log))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.joining());
    }
}
