// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import static net.statemesh.storage.cluster.LoopbackZone.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.ResourceQuotaBuilder;
import net.statemesh.api.Quantities;
import net.statemesh.api.SystemNames;
import net.statemesh.api.volume.VolumeStatus;
import net.statemesh.storage.head.AttachedVolume;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** It has a zone of its own, because the deleted volumes of other tests would count against the quota. */
@Tag("slow")
class SnapshotQuotaTest extends VolumeFixture {
    @Test
    void snapshotsCountAgainstTheStorageQuota() throws Exception {
        String id = filled(claim("within-quota", "512Mi"));
        long claimed = client.persistentVolumeClaims().list().getItems().stream()
                .mapToLong(each -> Quantities.bytes(
                        each.getSpec().getResources().getRequests().get("storage")))
                .sum();
        var quota = client.resource(new ResourceQuotaBuilder()
                .withNewMetadata()
                .withName(SystemNames.PROJECT_POLICIES)
                .endMetadata()
                .withNewSpec()
                .addToHard("requests.storage", Quantities.ofBytes(claimed + MIB))
                .endSpec()
                .build());
        var remainder = client.resourceQuotas().withName(SystemNames.SNAPSHOT_QUOTA);
        quota.create();
        try (AttachedVolume volume = attach(id)) {
            // The API server counts the claims in the background.
            eventually().until(() -> quota.get().getStatus().getUsed().containsKey("requests.storage"));
            write(volume, 0, content).join();
            long snapshotBytes = awaitStatus(id, status -> status.snapshotBytes() >= content.length)
                    .snapshotBytes();
            assertThat(snapshotBytes).isLessThanOrEqualTo(4L * MIB);
            eventually()
                    .until(() ->
                            Quantities.bytes(remainder.get().getSpec().getHard().get("requests.storage"))
                                    <= claimed + MIB - snapshotBytes);
            assertThatThrownBy(client.resource(claim("beyond-quota", "1Mi").build())::create)
                    .hasMessageContaining(SystemNames.SNAPSHOT_QUOTA);

            wish(id, "{'snapshots': ['first', 'second']}");
            VolumeStatus refused =
                    awaitStatus(id, status -> status.message().startsWith(VolumeStatus.cannotTake("second")));
            assertThat(refused.snapshots()).hasSize(1);

            wish(id, "{'snapshots': ['second']}");
            awaitStatus(
                    id,
                    status -> status.snapshotBytes() == 0
                            && status.snapshots().getFirst().name().equals("second"));
        } finally {
            quota.delete();
        }
        eventually().until(() -> remainder.get() == null);
    }
}
