// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.kube.embedded.store.ObjectKey;
import net.statemesh.kube.embedded.store.ObjectStore;
import net.statemesh.kube.embedded.store.StoreFile;
import net.statemesh.kube.embedded.store.Write;
import net.statemesh.launcher.down.Folders;
import net.statemesh.launcher.down.Leftovers;
import net.statemesh.launcher.folder.ChainRecord;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneFolders;
import net.statemesh.launcher.folder.ZoneRecord;
import net.statemesh.launcher.supervisor.ComponentSpec;
import net.statemesh.machine.AtomicFile;
import net.statemesh.volumes.RestoredVolume;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ZoneBackupTest {
    private static final String PASSPHRASE = "seven green herons";
    private static final Instant TAKEN = Instant.parse("2026-01-01T00:00:00Z");
    private static final Instant RESTORED = Instant.parse("2026-02-01T00:00:00Z");
    private static final ObjectKey VOLUME_KEY = new ObjectKey("secrets", "statemesh-volumes", "pvc-1");
    private static final ObjectKey VOLUME = new ObjectKey("volumes.statemesh.net", "shop", "pvc-1");
    private static final ObjectKey NODE_SET = new ObjectKey("configmaps", "statemesh-system", "node-set");
    private static final String BLOB =
            "registry/images/docker/registry/v2/blobs/sha256/ab/" + "ab".repeat(32) + "/data";

    /** The lowest useful scrypt cost keeps the tests fast. */
    private final Archive archive = new Archive(PASSPHRASE, 2);

    private final ZoneRestore restore = new ZoneRestore(archive, Clock.fixed(RESTORED, ZoneOffset.UTC), _ -> {});
    private Path root;
    private ZoneFolder zone;
    private ZoneFolder empty;
    private Path file;

    @BeforeEach
    void backUpARunningZone(@TempDir Path temporary) throws Exception {
        root = temporary;
        zone = new ZoneFolder(root.resolve("zone"));
        empty = new ZoneFolder(root.resolve("empty"));
        file = root.resolve("zone.age");
        ZoneFolders.ensure(zone);
        JsonFile.write(zone.zoneJson(), new ZoneRecord("z", "example.net", 1, 2, 3, 127, "r:1", List.of(), List.of()));
        JsonFile.write(
                zone.chainJson(), ChainRecord.of(List.of(new ChainRecord.ValidatorRecord("validator-1", 1, 2, 3))));
        for (String name : List.of(
                "pki/zone-ca.crt",
                "pki/zone-ca.key",
                "master/token.key",
                "account.key",
                "chain/network.json",
                "chain/validator-1/validator.key",
                "chain/validator-1/store/CURRENT",
                "nodes/node-1/tower/operator.key",
                "nodes/node-1/tower/node.key",
                "nodes/node-1/tower/proofs",
                "nodes/node-1/storage/copies/pvc-1/data",
                "logs/master.log",
                BLOB)) {
            write(zone, name, "content of " + name);
        }
        try (ObjectStore store = ObjectStore.open(zone.master())) {
            create(store, VOLUME_KEY, "{\"metadata\":{},\"data\":{\"key\":\"the volume key\"}}");
            create(
                    store,
                    VOLUME,
                    "{\"metadata\":{},\"spec\":{\"purge\":true},\"status\":{\"deletedAt\":\"2025-12-31T00:00:00Z\"}}");
            create(store, NODE_SET, "{\"metadata\":{}}");
            backUp(zone, file, true);
        }
    }

    private BackupManifest backUp(ZoneFolder folder, Path to, boolean withImages) throws IOException {
        return new ZoneBackup(archive, Clock.fixed(TAKEN, ZoneOffset.UTC), _ -> {}).write(folder, to, withImages);
    }

    private static void write(ZoneFolder folder, String name, String content) throws IOException {
        Path path = folder.root().resolve(name);
        Files.createDirectories(path.getParent());
        Files.writeString(path, content);
    }

    private static void create(ObjectStore store, ObjectKey key, String json) throws Exception {
        store.submit(Write.create(key, (ObjectNode) new JsonMapper().readTree(json)))
                .join();
    }

    /** Each file below a folder, with its content. */
    private static Map<String, String> files(Path folder) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path each : all.filter(Files::isRegularFile).toList()) {
                files.put(folder.relativize(each).toString(), Files.readString(each, StandardCharsets.ISO_8859_1));
            }
        }
        return files;
    }

    private RestoreResult restoreInto(ZoneFolder folder, boolean replacesStore) throws IOException {
        return restore.restore(file, restore.verify(file), folder, replacesStore);
    }

    private void assertRefused(ErrorCode code, String words, ThrowingCallable command) throws IOException {
        Map<String, String> before = files(root);
        assertThatThrownBy(command).isInstanceOfSatisfying(StateMeshException.class, refusal -> {
            assertThat(refusal.code()).isEqualTo(code);
            assertThat(refusal.sentence() + refusal.evidence() + refusal.next()).contains(words);
        });
        assertThat(files(root)).isEqualTo(before);
        assertThat(empty.root()).doesNotExist();
    }

    @Test
    void backupIsPrivateAndEncryptedAndLeavesNoUnencryptedCopy() throws IOException {
        assertThat(Files.readString(file, StandardCharsets.ISO_8859_1)).startsWith("age-encryption.org/v1\n-> scrypt ");
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(AtomicFile.OWNER_ONLY);
        assertThat(files(zone.master())).containsOnlyKeys("objects.sqlite", "token.key");
        assertThat(restore.verify(file))
                .isEqualTo(new BackupManifest(
                        1, "z", TAKEN.toString(), "content of pki/zone-ca.crt", List.of("pvc-1"), true));
    }

    @Test
    void backupSaysWhetherItHasTheLedger() throws IOException {
        write(zone, "billing/ledger.zip", "the ledger");

        assertThat(backUp(zone, root.resolve("billed.age"), false).ledger()).isTrue();
        assertThat(restore.verify(file).ledger()).isFalse();
    }

    @Test
    void emptyFolderGetsTheStateAndNoKeyThatCouldSignOnTheOldChain() throws IOException {
        RestoreResult result = restoreInto(empty, false);

        String recovered = "chain/recovered/20260101T000000Z/";
        assertThat(files(empty.root()))
                .containsOnlyKeys(
                        "zone.json",
                        "chain.json",
                        "pki/zone-ca.crt",
                        "pki/zone-ca.key",
                        "master/token.key",
                        "master/objects.sqlite",
                        "nodes/node-1/tower/node.key",
                        "run/command.lock",
                        BLOB,
                        recovered + "account.key",
                        recovered + "network.json",
                        recovered + "validator-1.key",
                        recovered + "node-1-operator.key")
                .containsEntry(BLOB, "content of " + BLOB)
                .containsEntry(recovered + "account.key", "content of account.key");
        assertThat(Files.getPosixFilePermissions(empty.key("zone-ca"))).isEqualTo(AtomicFile.OWNER_ONLY);
        assertThat(result)
                .isEqualTo(new RestoreResult(
                        "z",
                        TAKEN.toString(),
                        true,
                        List.of("pvc-1"),
                        true,
                        "",
                        List.of(),
                        new EndedAccess(false, List.of(), List.of(), List.of(), List.of(), List.of(), List.of())));
        try (ObjectStore store = ObjectStore.open(empty.master())) {
            assertThat(store.get(VOLUME_KEY).tree().at("/data/key").asText()).isEqualTo("the volume key");
            assertThat(store.get(NODE_SET)).isNull();
            assertThat(store.revision()).isGreaterThan(1_000_000_000L);
        }
    }

    @Test
    void zoneThatLostItsStoreGetsItBackAndKeepsEverythingNewer() throws IOException {
        Files.delete(zone.master().resolve(StoreFile.NAME));
        write(zone, "master/objects.sqlite-wal", "the log of the lost store");
        write(zone, "chain/validator-1/store/CURRENT", "later events");
        write(zone, "master/token.key", "rotated");
        Map<String, String> before = files(zone.root());
        before.remove("master/objects.sqlite-wal");

        RestoreResult result = restoreInto(zone, false);

        assertThat(files(zone.root())).containsAllEntriesOf(before).doesNotContainKey("master/objects.sqlite-wal");
        assertThat(result.newChain()).isFalse();
        assertThat(result.volumesWithoutData()).isEmpty();
        try (ObjectStore store = ObjectStore.open(zone.master())) {
            assertThat(store.get(NODE_SET)).isNotNull();
            ObjectNode volume = store.get(VOLUME).tree();
            assertThat(volume.at("/status/deletedAt").asText()).isEqualTo(RESTORED.toString());
            assertThat(volume.at("/spec/purge").asBoolean(true)).isFalse();
            assertThat(volume.at("/metadata/annotations").has(RestoredVolume.ANNOTATION))
                    .isTrue();
        }
    }

    @Test
    void lostValidatorIsNotBroughtBackIntoAChainThatGoesOn() throws IOException {
        Folders.deleteTree(zone.chain().resolve("validator-1"));

        restoreInto(zone, true);

        assertThat(zone.chain().resolve("validator-1")).doesNotExist();
    }

    @Test
    void existingStoreIsReplacedOnlyOnRequestAndIsKept() throws IOException {
        String current = files(zone.master()).get(StoreFile.NAME);
        write(zone, "nodes/node-1/storage/copies/pvc-2/data", "a newer volume");
        assertRefused(ZoneBackupErrors.BAD_TARGET, "--replace", () -> restoreInto(zone, false));

        RestoreResult result = restoreInto(zone, true);

        assertThat(result.newerVolumes()).containsExactly("pvc-2");
        assertThat(result.endedAccess().compared()).isTrue();
        assertThat(files(Path.of(result.replacedStore()))).isEqualTo(Map.of(StoreFile.NAME, current));
    }

    @Test
    void otherZonesAndOtherFilesAreLeftAlone() throws IOException {
        ZoneFolder home = new ZoneFolder(root.resolve("home"));
        write(home, "letter.txt", "dear");
        assertRefused(ZoneBackupErrors.BAD_TARGET, "neither an empty folder", () -> restoreInto(home, true));

        write(zone, "pki/zone-ca.crt", "another CA");
        assertRefused(ZoneBackupErrors.BAD_TARGET, "a different zone", () -> restoreInto(zone, true));
    }

    @Test
    void runningZoneIsRefused() throws Exception {
        ProcessBuilder member = new ProcessBuilder("sleep", "1000");
        member.environment().put(ComponentSpec.ZONE_VARIABLE, zone.root().toString());
        Process process = member.start();
        try {
            await().until(() -> !Leftovers.processes(zone).isEmpty());
            assertRefused(ZoneBackupErrors.BAD_TARGET, "statemesh down", () -> restoreInto(zone, true));
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    void wrongPassphraseAndOtherFilesAreRefused() throws IOException {
        assertRefused(
                ZoneBackupErrors.UNREADABLE,
                "passphrase is wrong",
                () -> new ZoneRestore("another one", Clock.systemUTC(), _ -> {}).verify(file));
        assertRefused(ZoneBackupErrors.UNREADABLE, "not a zone backup", () -> restore.verify(zone.zoneJson()));
        assertRefused(ZoneBackupErrors.UNREADABLE, "does not exist", () -> restore.verify(root.resolve("missing")));
    }

    @Test
    void changedCutOrExtendedFileIsRefusedBeforeAnythingIsWritten() throws IOException {
        byte[] noise = new byte[200_000];
        new Random(1).nextBytes(noise);
        Files.write(zone.root().resolve(BLOB), noise);
        Files.delete(file);
        backUp(zone, file, true);
        byte[] whole = Files.readAllBytes(file);
        int chunkBytes = 65_536 + 16;
        int firstChunk = 149 + 16;
        List<byte[]> damaged = new ArrayList<>();
        for (int at : List.of(
                0,
                30,
                100,
                firstChunk,
                firstChunk + chunkBytes,
                firstChunk + 3 * chunkBytes,
                whole.length - 16,
                whole.length - 1)) {
            damaged.add(Arrays.copyOf(whole, at));
            damaged.add(whole.clone());
            damaged.getLast()[at] ^= 1;
        }
        damaged.add(Arrays.copyOf(whole, whole.length + 1));

        for (byte[] bytes : damaged) {
            Files.write(file, bytes);
            assertRefused(ZoneBackupErrors.UNREADABLE, file.toString(), () -> restoreInto(empty, false));
        }
    }

    @Test
    void laterFormatsAndForeignEntriesAreRefused() throws IOException {
        archive.write(Files.newOutputStream(file), new BackupManifest(3, "z", "", "", List.of(), false), _ -> {});
        assertRefused(ZoneBackupErrors.UNREADABLE, "has format 3", () -> restoreInto(empty, false));

        BackupManifest manifest = new BackupManifest(1, "z", "", "", List.of(), false);
        archive.write(Files.newOutputStream(file), manifest, _ -> {});
        assertRefused(ZoneBackupErrors.UNREADABLE, "lacks master/objects.sqlite", () -> restoreInto(empty, false));

        for (String name : List.of(
                "pki/../../outside",
                "chain/validator-1/validator.key",
                "chain/network.json",
                "run/supervisor.conf.json")) {
            archive.write(Files.newOutputStream(file), manifest, entries -> entries.add(name, zone.zoneJson()));
            assertRefused(ZoneBackupErrors.UNREADABLE, name, () -> restoreInto(empty, false));
        }
    }

    @Test
    void backupNeverReplacesAFileAndNeedsAStore() throws IOException {
        assertRefused(ZoneBackupErrors.BAD_DESTINATION, "exists already", () -> backUp(zone, file, true));
        assertRefused(
                ZoneBackupErrors.BAD_DESTINATION,
                "lost with it",
                () -> backUp(zone, zone.root().resolve("b.age"), true));
        assertRefused(
                ZoneBackupErrors.BAD_DESTINATION, "does not exist", () -> backUp(zone, root.resolve("no/b.age"), true));

        Files.delete(zone.master().resolve(StoreFile.NAME));
        assertRefused(ZoneBackupErrors.NOT_WRITTEN, StoreFile.NAME, () -> backUp(zone, root.resolve("b.age"), true));
    }

    @Test
    void imagesCanBeLeftOut() throws IOException {
        Files.delete(file);
        backUp(zone, file, false);

        assertThat(restoreInto(empty, false).images()).isFalse();
        assertThat(empty.registry()).isEmptyDirectory();
    }

    @Test
    void backupOfFormat1Opens() throws IOException {
        try (InputStream stored = getClass().getResourceAsStream("format-1.age")) {
            Files.copy(stored, file, StandardCopyOption.REPLACE_EXISTING);
        }

        assertThat(restoreInto(empty, false).zone()).isEqualTo("z");
        assertThat(RestoredObjects.volumeKeys(empty.master().resolve(StoreFile.NAME)))
                .containsExactly("pvc-1");
    }
}
