// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import static net.statemesh.storage.cluster.LoopbackZone.read;
import static net.statemesh.storage.cluster.LoopbackZone.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Phaser;
import net.statemesh.api.Labels;
import net.statemesh.api.Quantities;
import net.statemesh.api.volume.BackupAccess;
import net.statemesh.api.volume.RestoreStatus;
import net.statemesh.api.volume.Volume;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.api.volume.VolumeStatus;
import net.statemesh.api.volume.VolumeStatus.Phase;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.storage.catalog.Question;
import net.statemesh.storage.head.AttachedVolume;
import net.statemesh.volumes.backup.S3TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class VolumeControllerTest extends VolumeFixture {
    @Test
    void volumeFromAZoneBackupKeepsTheSnapshotsThatWereTakenSince() throws Exception {
        String id = filled(claim("from-zone-backup", "320Mi"));
        VolumeState.Snapshots before = zone.state(id).snapshots();

        volume(id)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"metadata\":{\"annotations\":{\"" + RestoredVolume.ANNOTATION
                                + "\":\"2026-01-01T00:00:00Z\"}},\"spec\":{\"snapshots\":null}}");

        Volume updated = eventually()
                .until(
                        () -> volume(id).get(),
                        found -> !found.getMetadata().getAnnotations().containsKey(RestoredVolume.ANNOTATION));
        assertThat(updated.getSpec().snapshots()).containsExactly("first");
        assertThat(zone.state(id).snapshots()).isEqualTo(before);
    }

    @Test
    void aClaimReportsTheAccessModesOfItsVolumeAsKubernetesDoes() {
        String id = bind(claim("migratable", "320Mi")
                .editMetadata()
                .addToAnnotations(VolumeNames.MIGRATABLE, "true")
                .endMetadata());

        assertThat(client.persistentVolumeClaims()
                        .withName("migratable")
                        .get()
                        .getStatus()
                        .getAccessModes())
                .containsExactly("ReadWriteMany", "ReadWriteOnce")
                .isEqualTo(
                        client.persistentVolumes().withName(id).get().getSpec().getAccessModes());
    }

    @Test
    void backupComesDailyHealsItselfAndServesWhileItFills() throws Exception {
        String id = filled(claim("backed-up", "400Mi"));
        try (AttachedVolume _ = attach(id)) {
            wish(id, "{'backup': {'url': '" + URL + "', 'keep': 1}}");
            VolumeStatus.Backup first = awaitStatus(
                            id, status -> !status.backup().attemptedAt().isEmpty())
                    .backup();
            assertThat(first.failure()).isEmpty();
            bucket.objects.ceilingEntry("extents/").getValue()[99]++;
            daysAhead.incrementAndGet();
            VolumeStatus.Backup second =
                    awaitStatus(id, status -> !status.backup().equals(first)).backup();
            assertThat(second.provenAt()).as(second.failure()).isGreaterThan(first.provenAt());
            assertThat(second.names()).hasSize(1).isNotEqualTo(first.names());
            wish(id, "{'backup': null}");
        }

        bucket.extentReads.drainPermits();
        bucket.extentReads.release();
        String restored = bind(from("restored", URL + "#"));
        try (AttachedVolume volume = attach(restored)) {
            assertThat(volume.sizeBytes()).isEqualTo(400L * MIB);
            write(volume, 100L * MIB, content).join();
            CompletableFuture<?> intoWhatIsNotThereYet = write(volume, 2L * MIB, new byte[4096]);
            awaitStatus(restored, status -> status.phase() == Phase.FILLING);
            bucket.extentReads.release(100);
            intoWhatIsNotThereYet.join();
            awaitStatus(restored, status -> status.phase() == Phase.HEALTHY);
            byte[] expected = content.clone();
            Arrays.fill(expected, 2 * MIB, 2 * MIB + 4096, (byte) 0);
            assertThat(Arrays.mismatch(read(volume, 0, content.length), expected))
                    .isNegative();
            assertThat(Arrays.mismatch(read(volume, 100L * MIB, content.length), content))
                    .isNegative();
        }
    }

    /** longhorn/longhorn#7458: one corrupt block failed the whole restore. */
    @Test
    void lostVolumeIsRestoredInParallelAroundALostObjectWithItsClassAndItsOwnCredentials() throws Exception {
        Set<String> volumesDuringVerification = ConcurrentHashMap.newKeySet();
        String id = filled(claim("lost", "400Mi")
                .editSpec()
                .withStorageClassName("two-copies")
                .endSpec());
        store.rule(request -> {
            if (request.is("GET", "extents/")) {
                volumesDuringVerification.addAll(catalog());
            }
            return S3TestServer.Fault.NONE;
        });
        wish(id, "{'backup': {'url': '" + store.url() + "', 'keep': 30}}");
        VolumeStatus.Backup made = awaitStatus(
                        id, status -> !status.backup().attemptedAt().isEmpty())
                .backup();
        assertThat(made.failure()).isEmpty();
        assertThat(volumesDuringVerification).contains(id).allMatch(volume -> volume.startsWith("pvc-"));
        wish(id, "{'backup': null}");
        awaitStatus(id, status -> status.backup() == null && status.backupProgress() == null);

        String lost = store.objects.ceilingKey("extents/");
        store.objects.remove(lost);
        store.requests.clear();
        Phaser allAtOnce = new Phaser(content.length / MIB);
        store.rule(request -> {
            if (request.is("GET", "extents/") && allAtOnce.getPhase() == 0) {
                allAtOnce.arriveAndAwaitAdvance();
            }
            return S3TestServer.Fault.NONE;
        });
        createSecret(BackupAccess.RESTORE_SECRET, "reader", BackupAccess.restoreKeyOf("recovered", store.url()));
        String recovered = bind(from("recovered", store.url() + "#"));
        VolumeStatus status =
                awaitStatus(recovered, now -> !now.restore().completedAt().isEmpty());

        assertThat(store.requests).extracting(S3TestServer.Request::accessKey).containsOnly("reader");
        assertThat(status.wantedCopies()).isEqualTo(2);
        assertThat(status.message()).contains("1Mi could not be restored");
        assertThat(status.restore().keep()).isEqualTo(30);
        assertThat(status.restore().missing())
                .extracting(RestoreStatus.Missing::object)
                .containsExactly(lost);
        int from = (int) status.restore().missing().getFirst().offsetBytes();
        try (AttachedVolume volume = attach(recovered)) {
            byte[] restored = read(volume, 0, content.length);
            assertThat(new String(restored, from, 100, StandardCharsets.US_ASCII))
                    .startsWith(RestoreStatus.LOST_DATA);
            System.arraycopy(content, from, restored, from, MIB);
            assertThat(Arrays.mismatch(restored, content)).isNegative();
        }
    }

    private List<String> catalog() {
        try {
            return zone.ask(new Question.Survey(Map.of(), false)).volumes().stream()
                    .map(VolumeState::id)
                    .toList();
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void deletedVolumeStaysForAWeekAndNoOtherProjectGetsAtIt() throws Exception {
        PersistentVolumeClaimBuilder claim = claim("db-data", "1Mi")
                .editMetadata()
                .addToLabels(Labels.APPLICATION, "db")
                .endMetadata();
        String id = filled(claim);
        volume(id).delete();
        awaitStatus(id, status -> status.snapshots().size() == 1);
        client.resource(claim.build()).delete();
        awaitStatus(id, status -> status.phase() == Phase.DELETED);
        daysAhead.addAndGet(6);
        assertWaits(
                claim("named", "1Mi")
                        .editMetadata()
                        .withNamespace("stranger")
                        .endMetadata()
                        .editSpec()
                        .withVolumeName(id)
                        .endSpec(),
                "of this project");
        assertWaits(
                from("cloned", id + "#first")
                        .editMetadata()
                        .withNamespace("stranger")
                        .endMetadata(),
                "of this project");

        assertThat(bind(claim)).isEqualTo(id);
        awaitStatus(id, status -> status.deletedAt().isEmpty());
        try (AttachedVolume volume = attach(id)) {
            assertThat(Arrays.mismatch(read(volume, 0, content.length), content))
                    .isNegative();

            // The controller learns of the attachment only from the node's next report.
            awaitStatus(id, status -> !status.usedOn().isEmpty());
            client.resource(claim.build()).delete();
            Instant deleted = Instant.parse(
                    awaitStatus(id, status -> !status.deletedAt().isEmpty()).deletedAt());
            daysAhead.addAndGet(8);
            awaitStatus(id, status -> Instant.parse(status.deletedAt()).isAfter(deleted.plus(VolumeNames.KEPT)));
        }

        awaitStatus(id, status -> status.usedOn().isEmpty());
        daysAhead.addAndGet(8);
        eventually()
                .until(() ->
                        volume(id).get() == null && !Files.exists(zone.folder(1).resolve("copies/" + id)));
        assertThat(client.secrets()
                        .inNamespace(VolumeNames.KEY_NAMESPACE)
                        .withName(id)
                        .get())
                .isNull();
    }

    @Test
    void claimThatCannotBeMetSaysWhy() {
        assertWaits(
                claim("shared", "1Gi")
                        .editSpec()
                        .withAccessModes("ReadWriteMany")
                        .withVolumeMode("Block")
                        .endSpec(),
                "the accepted value is Filesystem");
        assertWaits(claim("endless", "5Ti"), "up to " + Quantities.ofBytes(VolumeNames.MAX_BYTES));
        assertWaits(from("unknown", "https://s3.example/other#"), "AWS_ACCESS_KEY_ID");
    }
}
