// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.nio.file.Path;
import java.time.Duration;
import net.statemesh.api.Finalizers;
import net.statemesh.api.files.FileSystem;
import net.statemesh.api.files.FileSystemSpec;
import net.statemesh.zone.exact.ExactFinalizers;
import net.statemesh.zone.install.ZoneUninstaller;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class UninstallTest {
    private static final String OTHER = "example.net/archive";

    @Test
    void removesOnlyItsOwnFinalizerAndNeedsNoMaster(@TempDir Path folder) {
        try (TestZone zone = TestZone.withoutMaster(folder)) {
            FileSystem fileSystem = new FileSystem();
            fileSystem.setMetadata(new ObjectMetaBuilder()
                    .withNamespace("default")
                    .withName("media")
                    .withFinalizers(Finalizers.FILE_SYSTEM, OTHER)
                    .build());
            fileSystem.setSpec(FileSystemSpec.DEFAULT);
            zone.admin().resource(fileSystem).create();

            assertThat(new ZoneUninstaller(zone.admin(), Duration.ofMillis(100)).uninstall(_ -> {}))
                    .isNotEmpty();
            FileSystem held = zone.admin().resource(fileSystem).require();
            assertThat(held.getFinalizers()).containsExactly(OTHER);

            ExactFinalizers.remove(zone.admin(), held, OTHER);
            assertThat(new ZoneUninstaller(zone.admin(), Duration.ofMinutes(1)).uninstall(_ -> {}))
                    .isEmpty();
        }
    }
}
