// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cluster.upstream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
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
    void versionsOutsideTheAcceptedRangeAreNamed() {
        assertThatThrownBy(versions("1.34.3", "3.4.23")::requireSupported).hasMessageContaining("etcd 3.4.23");
        assertThatThrownBy(versions("1.37.0", "3.5.16")::requireSupported).hasMessageContaining("Kubernetes 1.37.0");
        assertThatThrownBy(versions("1.34.3", "3.7.0")::requireSupported).hasMessageContaining("etcd 3.7.0");
        versions("1.34.0", "3.5.13").requireSupported();
        versions("1.36.9", "3.6.14").requireSupported();
    }

    @Test
    void etcd36NeedsALatePatchOf35First() {
        ControlVersions next = versions("1.34.3", "3.6.14");
        next.requireSuccessorOf(versions("1.34.3", "3.5.26"));
        assertThatThrownBy(() -> next.requireSuccessorOf(versions("1.34.3", "3.5.25")))
                .hasMessageContaining("3.5.25");
    }

    @Test
    void warningsNameUnmaintainedAndUntestedVersions() {
        Instant lastSecond = Instant.parse("2026-10-27T23:59:59Z");
        assertThat(versions("1.34.3", "3.5.16").warnings(lastSecond)).isEmpty();
        assertThat(versions("1.34.3", "3.6.14").warnings(lastSecond.plusSeconds(1)))
                .containsExactly(
                        "Kubernetes 1.34 reached its end of life on 2026-10-27.",
                        "StateMesh has not been tested with etcd 3.6.");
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
