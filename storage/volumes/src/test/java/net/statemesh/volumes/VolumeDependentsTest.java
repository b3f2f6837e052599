// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import static net.statemesh.storage.cluster.LoopbackZone.read;
import static net.statemesh.storage.cluster.LoopbackZone.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import net.statemesh.api.Labels;
import net.statemesh.api.volume.BackupAccess;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.api.volume.VolumeSpec;
import net.statemesh.api.volume.VolumeStatus;
import net.statemesh.api.volume.VolumeStatus.Phase;
import net.statemesh.storage.head.AttachedVolume;
import net.statemesh.storage.head.VolumeKey;
import net.statemesh.storage.mount.CsiDriver;
import net.statemesh.storage.wire.Json;
import net.statemesh.volumes.backup.S3TestServer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.Executable;

/** What happens to the dependents of a volume that is deleted, purged or recreated. An attachment stands for a running application. */
@Tag("acceptance")
class VolumeDependentsTest extends VolumeFixture {
    private static final long WRITTEN_LATER = 100L * MIB;

    private String original;
    private String successor;
    private String backup;

    /** The rows follow one volume through its life, and run in this order. */
    @TestFactory
    Stream<DynamicTest> noChangeLosesDataOrWidensAccessSilently() throws Exception {
        original = filled(claimOf("db"));
        backup = backUp(original);
        return Stream.of(
                row("Volume deleted", "snapshot", "it returns with the Volume", this::objectDeleted),
                row("Volume deleted", "backup schedule", "it returns with the Volume", this::scheduleKept),
                row("claim deleted", "running application", "it still reads and writes", this::claimDeleted),
                row("claim recreated", "stopped application", "it gets its data back", this::claimRecreated),
                row("restored claim deleted", "application", "it gets its data back", this::restoredClaimDeleted),
                row("claim recreated", "another application", "it gets an empty volume", this::nameReused),
                row("claim recreated", "backup", "the new volume does not prune it", this::folderReused),
                row("claim restored", "snapshot", "it returns under the new name", this::claimRestored),
                row("snapshot deleted", "unfinished clone", "the deletion waits for it", this::snapshotDeleted),
                row("volume purged", "unfinished clone", "the purge waits for it", this::sourcePurged),
                row("volume purged", "new clone", "no empty volume replaces it", () -> assertNoClone(original)),
                row("volume purged", "backup", "it restores the data", this::backupRestored),
                row("volume purged", "running application", "the purge waits for it", this::attachedVolumePurged),
                row("purged volume restored", "later deletion", "it keeps the data again", this::purgeCancelled),
                row("credentials rotated", "backup", "the next one uses them", this::credentialsRotated),
                row("passphrase replaced", "backup", "it fails, and the old ones stay", this::passphraseReplaced),
                row("credentials deleted", "backup", "it fails, and the old ones stay", this::credentialsDeleted),
                row("key deleted", "volume", "the status says so, and mounts keep working", this::keyDeleted),
                row("key replaced", "volume", "the status says so", this::keyReplaced),
                row("volume deleted by command", "application", "it gets an empty volume", this::released),
                row("claim and Volume deleted", "later claim", "it is refused, and the data stays", this::orphaned),
                row("orphan purged", "administrator", "its data and its key are destroyed", this::orphanPurged));
    }

    private static DynamicTest row(String change, String dependent, String outcome, Executable check) {
        return DynamicTest.dynamicTest(change + " | " + dependent + " | " + outcome, check);
    }

    private void objectDeleted() {
        String uid = volume(original).require().getMetadata().getUid();
        volume(original).delete();
        eventually()
                .until(() -> !volume(original).require().getMetadata().getUid().equals(uid));
        awaitSnapshots(original, "first");
    }

    private void scheduleKept() {
        assertThat(volume(original).require().getSpec().backup()).isEqualTo(new VolumeSpec.Backup(URL, 1, ""));
    }

    private void restoredClaimDeleted() throws Exception {
        deleteByCommand("db-data", original);
        assertGetsOriginal(
                claim("db-data", "1Mi").editSpec().withVolumeName(original).endSpec());
        deleteClaim("db-data", original);
        assertGetsOriginal(claimOf("db"));
    }

    private void released() throws Exception {
        var claim = claimOf("db").editMetadata().withName("db-logs").endMetadata();
        String id = filled(claim);
        deleteByCommand("db-logs", id);
        assertThat(bind(claim)).isNotEqualTo(id);
    }

    private void deleteByCommand(String name, String id) {
        volume(id)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"metadata\": {\"labels\": {\"" + Labels.APPLICATION + "\": null}}}");
        deleteClaim(name, id);
    }

    private void credentialsRotated() throws Exception {
        try (AttachedVolume _ = attach(successor)) {
            assertThat(backUpToStore().failure()).isEmpty();
            store.requests.clear();
            client.secrets().withName(BackupAccess.SECRET).delete();
            createSecret(BackupAccess.SECRET, "rotated", BackupAccess.keyOf(store.url()));
            assertThat(backUpToStore().failure()).isEmpty();
        }
        assertThat(store.requests).extracting(S3TestServer.Request::accessKey).containsOnly("rotated");
    }

    private void passphraseReplaced() {
        String access =
                new String(Json.bytes(new BackupAccess("r", "rotated", "s", "other words")), StandardCharsets.UTF_8);
        client.secrets()
                .withName(BackupAccess.SECRET)
                .edit(secret -> secret.edit()
                        .withData(Map.of())
                        .addToStringData(BackupAccess.keyOf(store.url()), access)
                        .build());
        assertBackupFails("passphrase");
    }

    private void credentialsDeleted() {
        client.secrets().withName(BackupAccess.SECRET).delete();
        assertBackupFails("has no credentials");
    }

    private void assertBackupFails(String words) {
        List<String> objects = List.copyOf(store.objects.keySet());
        assertThat(backUpToStore().failure()).contains(words);
        assertThat(store.objects.keySet()).containsExactlyElementsOf(objects);
    }

    private VolumeStatus.Backup backUpToStore() {
        String nonce = UUID.randomUUID().toString();
        wish(successor, "{'backup': {'url': '" + store.url() + "', 'nonce': '" + nonce + "'}}");
        return awaitStatus(successor, status -> status.backup().nonce().equals(nonce))
                .backup();
    }

    private void keyDeleted() throws Exception {
        String id = bind(claim("keyless", "1Mi"));
        try (AttachedVolume volume = attach(id)) {
            write(volume, 0, content).join();
            key(id).delete();
            awaitStatus(id, status -> status.message().contains("encryption key is missing"));
            assertContent(volume, 0);
        }
        assertThat(key(id).get()).isNull();
    }

    private void keyReplaced() {
        String id = bind(claim("rekeyed", "1Mi"));
        Secret other = new SecretBuilder()
                .withNewMetadata()
                .withNamespace(VolumeNames.KEY_NAMESPACE)
                .withName(id)
                .endMetadata()
                .addToStringData(CsiDriver.KEY, VolumeKey.generate())
                .build();
        key(id).delete();
        client.resource(other).create();
        awaitStatus(id, status -> status.message().contains("has another key"));
    }

    private void claimDeleted() throws Exception {
        try (AttachedVolume volume = attach(original)) {
            deleteClaim("db-data", original);
            assertContent(volume, 0);
            write(volume, WRITTEN_LATER, content).join();
        }
    }

    private void claimRecreated() throws Exception {
        assertGetsOriginal(claimOf("db"));
    }

    private void nameReused() throws Exception {
        deleteClaim("db-data", original);
        successor = bind(claimOf("other"));
        assertThat(successor).isNotEqualTo(original);
        try (AttachedVolume volume = attach(successor)) {
            assertThat(Arrays.mismatch(read(volume, 0, MIB), new byte[MIB])).isNegative();
            write(volume, 0, Arrays.copyOf(content, 4096)).join();
        }
        assertThat(volume(successor).require().getSpec().snapshots()).isEmpty();
    }

    private void folderReused() throws Exception {
        String next = backUp(successor);
        assertThat(bucket.list("backups/")).containsExactlyInAnyOrder(backup, next);
    }

    private void claimRestored() throws Exception {
        assertGetsOriginal(
                claim("db-old", "1Mi").editSpec().withVolumeName(original).endSpec());
    }

    private void snapshotDeleted() throws Exception {
        String clone = heldClone("of-first", original + "#first");
        try (AttachedVolume _ = attach(original)) {
            wish(original, "{'snapshots': ['second']}");
            awaitSnapshots(original, "first", "second");
            finishClone("of-first", clone);
            awaitSnapshots(original, "second");
        }
    }

    private void sourcePurged() throws Exception {
        String clone = heldClone("of-second", original + "#second");
        awaitStatus(original, status -> status.usedOn().isEmpty());
        wish(original, "{'purge': true}");
        deleteClaim("db-old", original);
        finishClone("of-second", clone);
        awaitDestroyed(original);
    }

    private void backupRestored() throws Exception {
        try (AttachedVolume volume = attach(bind(from("restored", URL + "#" + backup)))) {
            assertContent(volume, 0);
        }
    }

    private void attachedVolumePurged() throws Exception {
        String id = bind(claim("busy", "1Mi"));
        try (AttachedVolume volume = attach(id)) {
            write(volume, 0, content).join();
            wish(id, "{'purge': true}");
            awaitStatus(id, status -> !status.usedOn().isEmpty());
            deleteClaim("busy", id);
            assertContent(volume, 0);
        }
        awaitDestroyed(id);
    }

    private void purgeCancelled() throws Exception {
        String id = bind(claim("spared", "1Mi"));
        try (AttachedVolume volume = attach(id)) {
            write(volume, 0, content).join();
            wish(id, "{'purge': true}");
            awaitStatus(id, status -> !status.usedOn().isEmpty());
            deleteClaim("spared", id);
            bind(claim("spared-again", "1Mi").editSpec().withVolumeName(id).endSpec());
            awaitStatus(id, status -> status.deletedAt().isEmpty());
        }
        assertThat(volume(id).require().getSpec().purge()).isFalse();
    }

    /** A deleted project leaves this state behind for a later project of the same name. */
    private void orphaned() throws Exception {
        deleteClaim("db-data", successor);
        volume(successor).delete();
        assertNoClone(successor);
        assertWaits(claimOf("other").editSpec().withVolumeName(successor).endSpec(), "of this project");
        assertThat(zone.state(successor).copies().inStep()).isNotEmpty();
    }

    private void orphanPurged() {
        var persistent = client.persistentVolumes().withName(successor);
        eventually()
                .until(() -> persistent.require().getMetadata().getAnnotations().containsKey(VolumeNames.ORPHANED_AT));

        persistent.patch(
                PatchContext.of(PatchType.JSON_MERGE),
                "{\"metadata\": {\"annotations\": {\"" + VolumeNames.PURGE + "\": \"true\"}}}");

        eventually()
                .until(() -> client.secrets()
                                .inNamespace(VolumeNames.KEY_NAMESPACE)
                                .withName(successor)
                                .get()
                        == null);
        assertThat(persistent.get()).isNull();
    }

    private static PersistentVolumeClaimBuilder claimOf(String application) {
        return claim("db-data", "1Mi")
                .editMetadata()
                .addToLabels(Labels.APPLICATION, application)
                .endMetadata();
    }

    private void deleteClaim(String name, String id) {
        client.persistentVolumeClaims().withName(name).delete();
        awaitStatus(id, status -> status.phase() == Phase.DELETED);
    }

    /** Returns the name of the backup. */
    private String backUp(String id) throws Exception {
        try (AttachedVolume _ = attach(id)) {
            wish(id, "{'backup': {'url': '" + URL + "', 'keep': 1}}");
            VolumeStatus.Backup made = awaitStatus(
                            id, status -> !status.backup().attemptedAt().isEmpty())
                    .backup();
            assertThat(made.failure()).isEmpty();
            return made.names().getLast();
        }
    }

    /**
     * Returns the id of a clone that has chosen its source and copied nothing. An empty Secret in the place of its key
     * holds it there. The controller ignores the claim until its class exists, so the Secret comes first.
     */
    private String heldClone(String name, String source) {
        var claim = from(name, source).editSpec().withStorageClassName(name).endSpec();
        String id = VolumeNames.idOfClaim(
                client.resource(claim.build()).create().getMetadata().getUid());
        client.resource(new SecretBuilder()
                        .withNewMetadata()
                        .withNamespace(VolumeNames.KEY_NAMESPACE)
                        .withName(id)
                        .endMetadata()
                        .build())
                .create();
        client.resource(new StorageClassBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .endMetadata()
                        .withProvisioner(CsiDriver.NAME)
                        .build())
                .create();
        awaitStatus(id, status -> source.equals(status.source()));
        return id;
    }

    private void finishClone(String name, String id) throws Exception {
        key(id).delete();
        try (AttachedVolume volume = attach(awaitBound(name))) {
            awaitStatus(id, status -> !status.restore().completedAt().isEmpty());
            assertContent(volume, 0);
        }
    }

    private void assertNoClone(String id) {
        assertWaits(from("of-" + id, id + "#second"), "not a snapshot of a volume of this project");
    }

    private void assertGetsOriginal(PersistentVolumeClaimBuilder claim) throws Exception {
        assertThat(bind(claim)).isEqualTo(original);
        awaitStatus(original, status -> status.deletedAt().isEmpty());
        awaitSnapshots(original, "first");
        try (AttachedVolume volume = attach(original)) {
            assertContent(volume, 0);
            assertContent(volume, WRITTEN_LATER);
        }
    }

    private void assertContent(AttachedVolume volume, long offset) {
        assertThat(Arrays.mismatch(read(volume, offset, content.length), content))
                .isNegative();
    }

    private void awaitSnapshots(String id, String... names) {
        eventually()
                .untilAsserted(() -> assertThat(volume(id).require().getStatus().snapshots())
                        .extracting(VolumeStatus.Snapshot::name)
                        .containsExactlyInAnyOrder(names));
    }

    private void awaitDestroyed(String id) {
        eventually().until(() -> volume(id).get() == null);
        assertThat(key(id).get()).isNull();
    }

    private Resource<Secret> key(String id) {
        return client.secrets().inNamespace(VolumeNames.KEY_NAMESPACE).withName(id);
    }
}
