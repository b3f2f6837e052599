// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.machine.FreePorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What people do with volumes, files and secrets. */
abstract class VolumeLife extends ZoneSubject<EmbeddedZone> {
    private static final String KEY = "of-this-test";

    VolumeLife(EmbeddedZone zone) {
        super(zone);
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
                "the application 'notes' has it",
                "apps",
                "deploy",
                "other",
                "--image",
                image(),
                "--volume",
                "notes-data:/data");
        refused("has the volume", "volumes", "delete", "notes-data", "--yes");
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
    void backupInSomebodyElsesBucketOutlivesItsVolume(@TempDir Path folder) {
        int port = FreePorts.one();
        String server = "http://127.0.0.1:" + port;
        String url = server + "/backups/diary";
        String script = Path.of(System.getProperty("statemesh.root", "."), "tests/acceptance/bucket")
                .toString();
        try (Companion _ = Companion.script(
                folder.resolve("log"),
                "exec \"$@\"",
                script,
                folder.resolve("s3").toString(),
                Integer.toString(port),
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
            assertThat(ok("status")).contains("default/diary-data", "restore proven 2");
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
