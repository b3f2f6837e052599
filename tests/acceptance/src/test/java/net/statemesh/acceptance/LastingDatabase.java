// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** PostgreSQL on a volume. */
@Timeout(1200)
abstract class LastingDatabase extends ZoneSubject<EmbeddedZone> {
    private static final String SUMS = "busybox sha256sum /data/waited-*";

    private int rows;

    LastingDatabase(EmbeddedZone zone) {
        super(zone);
    }

    @Test
    void everyRowOutlivesStorageServiceNodeAndZone(@TempDir Path folder) {
        new Shell()
                .run(
                        Path.of(System.getProperty("statemesh.root", "."), "tests/acceptance/three-tiers/image")
                                .toString(),
                        folder.toString())
                .succeeded();
        ok("apps", "deploy", "db", "--path", folder.toString(), "-e", "TIER=lasting-db", "--volume", "data:/data:1Gi");
        await().untilAsserted(() -> sql("create table rows (n int)"));
        checkAndAddRow();

        // NetworkBlockDevice/nbd#93, openebs/mayastor#1578: the device did not outlive its server
        String first = awaitReady("db", 1).getFirst();
        List<String> containers = Replicas.containers(zone, "db");
        zone.kill("storage-" + first);
        // many writes wait at once; another node reads them, which has none of them in its cache
        String sums = shell(
                "for i in 1 2 3 4 5 6 7 8; do busybox dd if=/dev/urandom of=/data/waited-$i bs=64k count=4 conv=fsync & done; wait; "
                        + SUMS);
        checkAndAddRow();
        assertThat(Replicas.containers(zone, "db")).isEqualTo(containers);

        // longhorn/longhorn#5345: the volume of a dead node stayed attached
        awaitPhase("Healthy");
        zone.killNode(first);
        checkAndAddRow();
        assertThat(shell(SUMS)).isEqualTo(sums);
        awaitPhase("Degraded");
        assertThat(zone.admin().statemesh("doctor").out())
                .contains("2/3 replicas", "the replica on " + first + " is missing");
        zone.startNode(first);
        awaitPhase("Healthy");

        // longhorn/longhorn#6277: a node that was cut off came back, and wrote on
        String second = awaitReady("db", 1).getFirst();
        zone.admin().ok("dev", "node", "isolate", second);
        await().untilAsserted(() ->
                assertThat(Replicas.readyOn(zone, "db")).hasSize(1).doesNotContain(second));
        checkAndAddRow();
        zone.startNode(second);
        awaitPhase("Healthy");
        await().untilAsserted(() -> assertThat(zone.folder().resolve("nodes/" + second + "/agent/claimed"))
                .isEmptyDirectory());

        shell("echo unsynced >/data/note");
        zone.admin().ok("down");
        zone.up();
        checkAndAddRow();
        assertThat(shell("busybox cat /data/note")).isEqualTo("unsynced\n");
        ok("apps", "delete", "db", "--volumes", "--yes");
    }

    private void checkAndAddRow() {
        await().untilAsserted(() -> sql("select 1"));
        assertThat(sql("select count(*) from rows")).isEqualTo(rows + "\n");
        sql("insert into rows values (" + ++rows + ")");
    }

    private void awaitPhase(String phase) {
        await().untilAsserted(() -> assertThat(ok("volumes", "info", "db-data")).contains("· " + phase));
    }

    private String shell(String script) {
        return ok("apps", "exec", "db", "--", "sh", "-c", script);
    }

    private String sql(String statement) {
        return ok(
                "apps",
                "exec",
                "db",
                "--",
                "/usr/lib/postgresql/15/bin/psql",
                "-h",
                "/tmp",
                "-U",
                "shop",
                "-d",
                "postgres",
                "-Atc",
                statement);
    }
}
