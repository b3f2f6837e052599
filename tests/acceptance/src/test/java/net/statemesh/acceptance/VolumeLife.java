// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.machine.FreePorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What people do with volumes, files and secrets. */
abstract class VolumeLife extends ZoneSubject<Zone> {
    private static final String KEY = "of-this-test";

    private final String host;

    /** @param host this machine, as the controller reaches it */
    VolumeLife(Zone zone, String host) {
        super(zone);
        this.host = host;
    }

    private String in(String application, String script) {
        return ok("apps", "exec", application, "--", "sh", "-c", script).strip();
    }

    private void refused(String words, String... arguments) {
        Shell.Result result = zone.statemesh(arguments);
        assertThat(result.exitCode()).as(result.all()).isOne();
        assertThat(result.err().replaceAll("\\s+", " ")).contains(words);
    }

    /** longhorn/longhorn#7: a snapshot lacked what was not synced. #8796: a clone could not be mounted beside its source. */
    @Test
    void volumeGrowsIsClonedAndComesBackAfterItWasDeleted() {
        ok("apps", "deploy", "notes", "--image", image(), "--volume", "data:/data:400Mi");
        in("notes", "echo first >/data/note");
        ok("volumes", "snapshot", "notes-data", "early");
        in("notes", "echo second >/data/note");
        refused("one replica at a time", "apps", "scale", "notes", "2");
        refused(
                "the application 'notes' uses it",
                "apps",
                "deploy",
                "other",
                "--image",
                image(),
                "--volume",
                "notes-data:/data");
        refused("is in use by application/notes", "volumes", "delete", "notes-data", "--yes");
        refused("can promise", "volumes", "resize", "notes-data", "4Ti");

        List<String> containers = Replicas.containers(zone, "notes");
        ok("volumes", "resize", "notes-data", "2Gi");
        await().untilAsserted(() -> assertThat(Long.parseLong(in("notes", "busybox stat -fc %b /data")))
                .isGreaterThan(500_000));
        assertThat(Replicas.containers(zone, "notes")).isEqualTo(containers);

        ok("volumes", "restore", "earlier", "--snapshot", "notes-data/early");
        ok("apps", "deploy", "notes", "--volume", "earlier:/earlier");
        assertThat(in("notes", "cat /earlier/note /data/note")).isEqualTo("first\nsecond");

        assertThat(zone.statemesh("apps", "delete", "notes", "--yes").err()).contains("kept  volume notes-data");
        ok("volumes", "delete", "notes-data", "--yes");
        ok("volumes", "delete", "earlier", "--purge", "--yes");
        await().untilAsserted(() -> assertThat(ok("volumes", "list"))
                .containsPattern("notes-data +Deleted")
                .doesNotContain("earlier"));
        ok("volumes", "restore", "notes-data");
        ok("apps", "deploy", "notes", "--image", image(), "--volume", "data:/data:400Mi");
        assertThat(in("notes", "cat /data/note")).isEqualTo("second");
        delete("notes");
    }

    @Test
    void drainWaitsUntilVolumesCanDoWithoutTheNode() {
        ok("apps", "deploy", "kept", "--image", image(), "--volume", "data:/data:400Mi");
        List<String> others = new ArrayList<>(zone.nodes());
        others.removeAll(awaitReady("kept", 1));
        try {
            zone.admin().ok("node", "drain", others.getFirst());
            await().untilAsserted(() -> assertThat(zone.admin()
                            .statemesh("node", "drain", others.getLast(), "--timeout", "3s")
                            .err())
                    .contains("is not drained", "need another node for their replica"));
            await().untilAsserted(() -> assertThat(zone.admin()
                            .kubectl(
                                    "get",
                                    "node",
                                    others.getLast(),
                                    "-o",
                                    "jsonpath={.status.conditions[?(@.type==\"Drained\")]}")
                            .succeeded())
                    .contains("False", "need another node"));
            zone.admin().ok("node", "uncordon", others.getFirst());
            zone.admin().ok("node", "drain", others.getLast());
        } finally {
            others.forEach(node -> zone.admin().ok("node", "uncordon", node));
        }
        delete("kept");
    }

    /** As charts of databases have it. Its first container fails, and starts again. */
    @Test
    void claimOfOnesOwnIsMountedInPartsWhoseContentOutlivesThePod(@TempDir Path folder) throws IOException {
        String manifest = Files.writeString(
                        folder.resolve("parts.yaml"), """
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: parts}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: parts}
            spec:
              nodeName: %s
              restartPolicy: OnFailure
              securityContext: {runAsUser: 1001, fsGroup: 1001}
              volumes: [{name: data, persistentVolumeClaim: {claimName: parts}}]
              containers:
              - name: counter
                image: %s
                command: [sh, -c, 'echo -n x >>/db/starts; cat /all/a/db/starts; [ "$(cat /db/starts)" != x ]']
                volumeMounts: [{name: data, mountPath: /db, subPath: a/db}, {name: data, mountPath: /all}]
            """.formatted(zone.nodes().getFirst(), image()))
                .toString();

        for (String starts : List.of("xx", "xxx")) {
            zone.admin().kubectl("apply", "-f", manifest).succeeded();
            await().untilAsserted(() ->
                    assertThat(zone.kubectl("logs", "parts").succeeded()).isEqualTo(starts));
            zone.kubectl("delete", "pod", "parts").succeeded();
        }
        ok("volumes", "delete", "parts", "--purge", "--yes");
    }

    @Test
    void backupInSomebodyElsesBucketOutlivesItsVolume(@TempDir Path folder) {
        int port = FreePorts.one();
        String server = "http://" + host + ":" + port;
        String url = server + "/backups/diary";
        String script = Path.of(System.getProperty("statemesh.root", "."), "tests/acceptance/bucket")
                .toString();
        try (Companion _ = Companion.script(
                folder.resolve("log"),
                "exec \"$@\"",
                script,
                folder.resolve("s3").toString(),
                host + ":" + port,
                KEY)) {
            ok("apps", "deploy", "diary", "--image", image(), "--volume", "data:/data:400Mi");
            String sum =
                    in("diary", "busybox head -c 5000000 /dev/urandom >/data/pages; busybox sha256sum /data/pages");
            await().untilAsserted(() -> assertThat(
                            zone.curl(server + "/minio/health/cluster", "-f").exitCode())
                    .as(Files.readString(folder.resolve("log")))
                    .isZero());

            assertThat(withKeys("wrong-key", "words", "backup", "diary-data", "--to", url)
                            .err())
                    .contains("AWS_SECRET_ACCESS_KEY");
            assertThat(withKeys(KEY, "words", "backup", "diary-data", "--to", server + "/nowhere")
                            .err())
                    .contains("NoSuchBucket");
            withKeys(KEY, "words", "backup", "diary-data", "--to", url).succeeded();
            assertThat(zone.kubectl("get", "volumes", "-o", "json").succeeded()).containsPattern("\"provenAt\": \"2");
            if (zone instanceof EmbeddedZone) { // Only a local zone lists its volumes.
                assertThat(zone.admin().statemesh("status").out()).contains("default/diary-data", "backup verified 2");
            }
            delete("diary");
            ok("volumes", "delete", "diary-data", "--purge", "--yes");

            assertThat(withKeys(KEY, "other words", "restore", "again", "--backup", url)
                            .err())
                    .contains("STATEMESH_BACKUP_PASSPHRASE");
            ok("volumes", "restore", "again", "--backup", url);
            ok("apps", "deploy", "diary", "--image", image(), "--volume", "again:/data");
            assertThat(in("diary", "busybox sha256sum /data/pages")).isEqualTo(sum);
            delete("diary");
        }
    }

    private Shell.Result withKeys(String secretKey, String passphrase, String... arguments) {
        return zone.shell()
                .with("AWS_ACCESS_KEY_ID", KEY)
                .with("AWS_SECRET_ACCESS_KEY", secretKey)
                .with("STATEMESH_BACKUP_PASSPHRASE", passphrase)
                .run(Stream.concat(Stream.of(Shell.statemesh(), "volumes"), Stream.of(arguments))
                        .toList());
    }

    @Test
    void filesAndSecretsArriveAndALiveFileChangesWithoutARestart(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("app.conf"), "one\n");
        Path password = Files.writeString(folder.resolve("password"), "hush-hush\r\n");
        Shell.Result deployed = zone.statemesh(
                "apps",
                "deploy",
                "configured",
                "--image",
                image(),
                "--file",
                file + ":/etc/app.conf",
                "--file",
                file + ":/etc/live/:live",
                "--secret",
                password + ":PASSWORD",
                "--secret",
                password + ":/run/secrets/password:444",
                "--scratch",
                "/cache:10Mi");
        deployed.succeeded();
        assertThat(
                        in(
                                "configured",
                                ": >/cache/x; cat /etc/app.conf /etc/live/app.conf; echo \"[$PASSWORD]\"; busybox stat -fc %T /run/secrets/password"))
                .isEqualTo("one\none\n[hush-hush]\ntmpfs");
        assertThat(deployed.all()
                        + ok("apps", "explain", "configured")
                        + zone.kubectl("get", "applications,releases,pods,events", "-o", "yaml")
                                .succeeded())
                .doesNotContain("hush");

        List<String> containers = Replicas.containers(zone, "configured");
        ok(
                "apps",
                "deploy",
                "configured",
                "--file",
                Files.writeString(file, "two\n") + ":/etc/live/:live",
                "--secret",
                password + ":PASSWORD");
        await().untilAsserted(() -> assertThat(in("configured", "cat /etc/app.conf /etc/live/app.conf"))
                .isEqualTo("one\ntwo"));
        assertThat(Replicas.containers(zone, "configured")).isEqualTo(containers);
        delete("configured");
        assertThat(zone.kubectl("get", "secrets", "-o", "name").succeeded()).doesNotContain("configured");
    }
}
