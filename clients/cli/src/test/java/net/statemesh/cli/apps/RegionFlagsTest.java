// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.cli.deploy.AppSettings;
import net.statemesh.cli.deploy.SpecChange;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class RegionFlagsTest {
    @Test
    void failoverRefusesAVolumeAndARegionAloneDoesNot() {
        assertThatThrownBy(() -> withVolume("--region", "local", "--failover"))
                .hasMessageContaining("cannot use storage that belongs to one zone");
        assertThat(withVolume("--region", "local").volumes()).hasSize(1);
    }

    private static ApplicationSpec withVolume(String... arguments) {
        DeployFlags flags = CommandLine.populateCommand(new DeployFlags(), "--volume", "data:/data:1Gi");
        AppSettings settings = CommandLine.populateCommand(new RegionFlags(), arguments)
                .restrict(flags.settings())
                .build();
        return SpecChange.apply("notes", Optional.empty(), "notes:1", settings, Optional.empty(), _ -> "unused");
    }
}
