// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.ResourceQuotaBuilder;
import net.statemesh.api.SystemNames;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class DeletedVolumeQuotaTest extends VolumeFixture {
    @Test
    void deletedVolumeCountsAgainstTheQuotaUntilItIsPurged() throws Exception {
        String id = filled(claim("discarded", "512Mi"));
        client.persistentVolumeClaims().withName("discarded").delete();
        awaitStatus(id, status -> !status.deletedAt().isEmpty());
        ResourceQuota limit = new ResourceQuotaBuilder()
                .withNewMetadata()
                .withName(SystemNames.PROJECT_POLICIES)
                .endMetadata()
                .withNewSpec()
                .addToHard("requests.storage", new Quantity("600Mi"))
                .endSpec()
                .build();
        client.resource(limit).create();
        eventually()
                .until(() -> client.resource(limit).get().getStatus().getUsed().containsKey("requests.storage"));

        assertWaits(claim("successor", "512Mi"), "deleted volumes 512Mi");

        wish(id, "{'purge': true}");
        awaitBound("successor");
    }
}
