// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.pods;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZoneProcessesTest {
    @ParameterizedTest
    @CsvSource({
        "ImagePullBackOff, 'Back-off pulling image: ErrImagePull: net/http: TLS handshake timeout', false",
        "ImagePullBackOff, 'Back-off pulling image: ErrImagePull: not found', true",
        "ImagePullBackOff, , true",
        "CrashLoopBackOff, back-off 10s restarting failed container, true",
        "CreateContainerConfigError, 'failed to sync secret cache: timed out waiting for the condition', false",
        "CreateContainerConfigError, secret \"ledger\" not found, true",
        "ContainerCreating, , false",
    })
    void installationGivesUpOnlyIfWaitingCannotHelp(String reason, String message, boolean isHopeless) {
        Pod pod = new PodBuilder()
                .withNewStatus()
                .withContainerStatuses(new ContainerStatusBuilder()
                        .withNewState()
                        .withNewWaiting(message, reason)
                        .endState()
                        .build())
                .endStatus()
                .build();

        assertThat(ZoneProcesses.isHopeless(pod)).isEqualTo(isHopeless);
    }
}
