// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.statemesh.api.run.Run;
import net.statemesh.api.vm.VmSettings;
import net.statemesh.api.volume.BackupAccess;
import net.statemesh.api.volume.Volume;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.api.volume.VolumeSpec;
import net.statemesh.cli.ZoneContext;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class VolumeCommandsTest extends EndToEndFixture {
    private static final String STORE = "https://store.test/vault/";
    private static final String PASSPHRASE = "STATEMESH_BACKUP_PASSPHRASE";

    private static PlayedVolumeController controller;

    @BeforeAll
    static void startController() {
        controller = new PlayedVolumeController(zone.folder().resolve("kubeconfig"));
    }

    @AfterAll
    static void stopController() {
        controller.close();
    }

    @BeforeEach
    void useZone() {
        ZoneContext.useZone(home, zone.folder());
    }

    private static Map<String, String> key(String accessKey, String... more) {
        Map<String, String> variables =
                new HashMap<>(Map.of("AWS_ACCESS_KEY_ID", accessKey, "AWS_SECRET_ACCESS_KEY", "secret"));
        for (int i = 0; i < more.length; i += 2) {
            variables.put(more[i], more[i + 1]);
        }
        return variables;
    }

    private Run volumes(Map<String, String> variables, String line) {
        return run(variables, home, ("volumes " + line).split(" ", -1));
    }

    private Run ok(Map<String, String> variables, String line) {
        Run run = volumes(variables, line);
        assertThat(run.code()).as(run.err()).isZero();
        return run;
    }

    private static JsonNode onlyDocument(Run run) throws IOException {
        return new ObjectMapper()
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .readTree(run.out());
    }

    private JsonNode json(String line) throws IOException {
        return onlyDocument(ok(Map.of(), line + " -o json"));
    }

    private static String keysOf(String folder) {
        return controller
                .credentials(BackupAccess.SECRET, BackupAccess.keyOf(STORE + folder))
                .orElse("");
    }

    /** The folder and the number of backups to keep. */
    private static String scheduleOf(String name) {
        String uid = controller
                .client
                .persistentVolumeClaims()
                .withName(name)
                .require()
                .getMetadata()
                .getUid();
        VolumeSpec.Backup backup = controller
                .client
                .resources(Volume.class)
                .withName(VolumeNames.idOfClaim(uid))
                .require()
                .getSpec()
                .backup();
        return backup == null ? "" : backup.url() + " " + backup.keep();
    }

    /** A volume with backups in the folder of its name. */
    private void backedUp(String name) {
        controller
                .client
                .resource(new PersistentVolumeClaimBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .endMetadata()
                        .withNewSpec()
                        .withAccessModes("ReadWriteOnce")
                        .withNewResources()
                        .addToRequests("storage", new Quantity("1Gi"))
                        .endResources()
                        .endSpec()
                        .build())
                .create();
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> volumes(Map.of(), "info " + name).out().contains("Healthy"));
        ok(key("writer", PASSPHRASE, "words"), "backup " + name + " --to " + STORE + name);
    }

    @Test
    void everyCommandPrintsItsResultAsJson() throws IOException {
        backedUp("notes");

        assertThat(json("snapshot notes early").path("snapshot").asText()).isEqualTo("early");
        assertThat(json("resize notes 1Gi").path("sizeBytes").asLong()).isEqualTo(1L << 30);
        assertThat(json("backup notes").at("/backup/provenAt").asText()).isNotEmpty();
        assertThat(json("restore old --snapshot notes/early")
                        .at("/restore/completedAt")
                        .asText())
                .isNotEmpty();
        assertThat(json("delete notes --snapshot early --yes")
                        .path("deletedSnapshot")
                        .asText())
                .isEqualTo("early");
        assertThat(json("backup notes --off").path("name").asText()).isEqualTo("notes");
        assertThat(json("delete old --yes").path("phase").asText()).isEqualTo("Deleted");
        assertThat(ok(Map.of(), "snapshot notes late").out()).isEqualTo("late\n");
    }

    @Test
    void newAccessKeyReplacesTheStoredOneOnlyIfItWorks() {
        backedUp("rotated");

        assertThat(ok(key("temporary", "AWS_SESSION_TOKEN", "for-an-hour"), "backup rotated")
                        .err())
                .contains("AWS_SESSION_TOKEN expires");
        assertThat(keysOf("rotated")).contains("temporary", "for-an-hour", "words");
        assertThat(ok(key("appender"), "backup rotated").err()).contains("warning: old backups were not deleted");
        String working = keysOf("rotated");
        assertThat(working).contains("appender", "words").doesNotContain("for-an-hour");

        assertThat(volumes(key("wrong"), "backup rotated").err()).contains("InvalidAccessKeyId");
        assertThat(volumes(Map.of("AWS_ACCESS_KEY_ID", "half"), "backup rotated")
                        .err())
                .contains("AWS_SECRET_ACCESS_KEY is not set");
        assertThat(volumes(key("other"), "backup rotated --keep 0").err()).contains("--keep is 0");
        assertThat(keysOf("rotated")).isEqualTo(working);
    }

    @Test
    void connectionSettingsAreStoredWithoutAPrivateKey() throws IOException {
        backedUp("private");
        Path bundle = Files.writeString(
                home.resolve("ca.pem"),
                Files.readString(zone.folder().resolve("ca.key"))
                        + Files.readString(zone.folder().resolve("ca.crt")));

        ok(Map.of("AWS_CA_BUNDLE", bundle.toString()), "backup private --addressing-style virtual");
        ok(key("successor"), "backup private");

        assertThat(keysOf("private"))
                .contains("BEGIN CERTIFICATE", "\"virtualHosted\":true")
                .doesNotContain("PRIVATE KEY");
        assertThat(volumes(
                                Map.of(),
                                "backup private --ca-bundle " + zone.folder().resolve("ca.key"))
                        .err())
                .contains("--ca-bundle is");
        assertThat(ok(key("a", PASSPHRASE, "b"), "backup private --to https://my.vault.s3.eu-west-1.amazonaws.com/db/")
                        .err())
                .contains("https://s3.eu-west-1.amazonaws.com/my.vault/db\n");
    }

    @Test
    void restoreLeavesStoredCredentialsAloneAndKeepsNoneOfItsOwn() {
        backedUp("live");
        String before = keysOf("live");

        assertThat(ok(key("reader"), "restore drill --backup " + STORE + "live").err())
                .contains("backed up every day to " + STORE + "live/restored/drill");
        assertThat(keysOf("live/restored/drill")).isEqualTo(before);
        assertThat(volumes(key("wrong"), "restore refused --backup " + STORE + "live")
                        .code())
                .isOne();

        assertThat(keysOf("live")).isEqualTo(before);
        assertThat(controller
                        .client
                        .secrets()
                        .withName(BackupAccess.RESTORE_SECRET)
                        .get()
                        .getData()
                        .keySet())
                .noneMatch(key -> key.startsWith("drill.") || key.startsWith("refused."));
    }

    @Test
    void restoredVolumesKeepTheBackupSettingsInFoldersOfTheirOwn() {
        backedUp("first");
        ok(Map.of(), "backup first --keep 14");
        ok(Map.of(), "snapshot first good");
        assertThat(volumes(Map.of(), "snapshot first good").err()).contains("already has a snapshot 'good'");

        ok(Map.of(), "restore second --snapshot first/good --no-wait");
        ok(Map.of(), "restore third --backup second");

        for (String name : List.of("second", "third")) {
            assertThat(scheduleOf(name)).isEqualTo(STORE + "first/restored/" + name + " 14");
            assertThat(keysOf("first/restored/" + name)).isEqualTo(keysOf("first"));
        }
    }

    @Test
    void redisIsRestoredFromTheBackupsOfItsVolume() throws IOException {
        assertThat(run(
                                Map.of(),
                                home,
                                "databases create cache --engine redis --memory 1Gi --retention-days 3 --no-wait"
                                        .split(" ", -1))
                        .code())
                .isZero();
        backedUp("db-cache");
        ok(Map.of(), "backup db-cache --off");
        String[] restore = "databases restore copy --from cache --no-wait -o json".split(" ", -1);
        assertThat(run(Map.of(), home, restore).out()).contains("'cache' has no backups");
        ok(key("writer", PASSPHRASE, "words"), "backup db-cache --to " + STORE + "cache");
        ok(Map.of(), "backup db-cache --keep 5");

        JsonNode spec = onlyDocument(run(Map.of(), home, restore)).path("spec");

        assertThat(spec.toString())
                .contains("\"engine\":\"redis\"", "\"adoptVolume\":true", "\"memory\":\"1Gi\"", "\"retentionDays\":3");
        assertThat(json("info db-copy").at("/restore/source").asText()).isEqualTo(STORE + "cache#");
        assertThat(scheduleOf("db-copy")).isEqualTo(STORE + "cache/restored/db-copy 5");
    }

    @Test
    void restoredMachineTakesOverTheBackupsOfItsDisk() {
        controller
                .client
                .configMaps()
                .inNamespace("statemesh-system")
                .withName("zone")
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"data\":{\"" + VmSettings.RUNNER_IMAGE + "\":\"runner:1\"}}");
        assertThat(run(Map.of(), home, "vms create web --image tiny --no-wait".split(" ", -1))
                        .code())
                .isZero();
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> volumes(Map.of(), "info web-root").out().contains("Healthy"));
        ok(key("writer", PASSPHRASE, "words"), "backup web-root --keep 9 --to " + STORE + "web");
        ok(Map.of(), "snapshot web-root good");

        Run restore = run(Map.of(), home, "vms restore web good --yes --no-wait".split(" ", -1));

        assertThat(restore.code()).as(restore.err()).isZero();
        assertThat(scheduleOf("web-root-r1")).isEqualTo(STORE + "web 9");
        assertThat(scheduleOf("web-root")).isEmpty();
    }

    @Test
    void restoreWithoutDiskSpaceFailsAtOnceAndLeavesNothing() {
        backedUp("large");

        assertThat(volumes(Map.of(), "restore oversized --backup large").err())
                .contains("cannot be restored", "needs free space");
        assertThat(controller
                        .client
                        .persistentVolumeClaims()
                        .withName("oversized")
                        .get())
                .isNull();
    }

    @Test
    void restoreReportsProgressUntilItIsCompleteAndCanBeFollowedAgain() {
        String line = "restore slow --backup " + STORE + "slow";
        ok(key("reader", PASSPHRASE, "words"), line + " --no-wait");
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> volumes(Map.of(), "info slow").out().contains("Filling"));

        Run unfinished = volumes(Map.of(), line + " --timeout 2s");
        assertThat(unfinished.code()).isEqualTo(3);
        assertThat(unfinished.err()).contains("(50 %)").doesNotContain("✓");
        assertThat(ok(key("renewed"), line).err()).contains("✓ restored  slow");
    }

    @Test
    void restoreWithMissingDataFailsAndListsIt() throws IOException {
        Run run = volumes(key("reader", PASSPHRASE, "words"), "restore damaged -o json --backup " + STORE + "damaged");

        assertThat(run.code()).isEqualTo(2);
        assertThat(onlyDocument(run).toString()).contains("SM-VOLUME-005", "at byte 1048576: extents/abc");
        assertThat(ok(Map.of(), "info damaged").out()).contains("extents/abc");
    }

    @Test
    void disasterRecoveryResumesTheBackupsWithTheirRetention() {
        ok(key("writer", PASSPHRASE, "words"), "restore recovered --resume-backups --backup " + STORE + "lost");

        assertThat(ok(Map.of(), "info recovered").out()).contains("daily · keeps 30");
        assertThat(keysOf("lost")).contains("writer");
    }
}
