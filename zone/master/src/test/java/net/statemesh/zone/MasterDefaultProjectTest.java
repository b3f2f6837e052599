// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.nio.file.Path;
import java.util.Map;
import net.statemesh.api.Annotations;
import net.statemesh.api.Finalizers;
import net.statemesh.api.SystemNames;
import net.statemesh.api.project.DiskQuota;
import net.statemesh.api.project.Project;
import net.statemesh.api.project.ProjectIsolation;
import net.statemesh.api.project.ProjectSpec;
import net.statemesh.zone.install.ZoneManifests;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MasterDefaultProjectTest {
    @ParameterizedTest
    @CsvSource({"true, false, true", "true, true, false", "false, false, false"})
    void onlyANewZoneWithControlMachinesLimitsIt(
            boolean hasControlMachines, boolean existed, boolean isLimited, @TempDir Path folder) {
        try (TestZone zone = TestZone.withoutMaster(folder)) {
            Resource<Project> project = zone.admin().resources(Project.class).withName(SystemNames.DEFAULT_PROJECT);
            PatchContext merge = PatchContext.of(PatchType.JSON_MERGE);
            if (hasControlMachines) {
                zone.admin()
                        .namespaces()
                        .withName(SystemNames.NAMESPACE)
                        .patch(
                                merge,
                                "{\"metadata\": {\"annotations\": {\"%s\": \"%s\"}}}"
                                        .formatted(Annotations.ENGINE, ZoneManifests.DEDICATED_ENGINE));
            }
            if (existed) {
                project.patch(merge, "{\"metadata\": {\"finalizers\": [\"%s\"]}}".formatted(Finalizers.PROJECT));
            }

            zone.startMaster();

            ProjectSpec spec = TestZone.await()
                    .until(project::get, found -> found.getStatus().phase() != null)
                    .getSpec();
            assertThat(spec.isolation()).isEqualTo(isLimited ? ProjectIsolation.AUTO : null);
            assertThat(spec.quota())
                    .isEqualTo(
                            isLimited
                                    ? DiskQuota.withDefaults(ProjectSpec.ownedBy(null), Map.of())
                                            .quota()
                                    : null);
        }
    }
}
