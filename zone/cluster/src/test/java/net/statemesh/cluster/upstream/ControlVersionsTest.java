// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cluster.upstream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class ControlVersionsTest {
    @Test
    void pinnedReleasesAreSupportedAndComplete() {
        versions(
                        PinnedReleases.ARTIFACTS.getLast().source().getPath(),
                        PinnedReleases.ARTIFACTS.getFirst().source().getPath())
                .requireSupported();

        assertThat(PinnedReleases.programs()).containsAll(ControlVersions.PROGRAMS);
    }

    @Test
    void versionsOutsideTheTestedRangeAreNamed() {
        assertThatThrownBy(versions("1.34.3", "3.4.23")::requireSupported).hasMessageContaining("etcd 3.4.23");
        assertThatThrownBy(versions("1.35.0", "3.5.16")::requireSupported).hasMessageContaining("Kubernetes 1.35.0");
    }

    @Test
    void upgradeNeitherSkipsNorLowersAMinorVersion() {
        ControlVersions installed = versions("1.33.4", "3.5.16");
        versions("1.34.0", "3.5.13").requireSuccessorOf(installed);

        for (String next : List.of("1.32.9", "1.35.0", "2.33.4")) {
            assertThatThrownBy(() -> versions(next, "3.5.16").requireSuccessorOf(installed))
                    .hasMessageContaining(next + " cannot follow");
        }
    }

    private static ControlVersions versions(String kubernetes, String etcd) {
        return new ControlVersions(
                Version.in(kubernetes).orElseThrow(), Version.in(etcd).orElseThrow());
    }
}
