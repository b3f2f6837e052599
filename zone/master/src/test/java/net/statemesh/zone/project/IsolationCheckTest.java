// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.project;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.List;
import net.statemesh.zone.install.IsolationTestPolicy;
import net.statemesh.zone.install.ZonePods;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IsolationCheckTest {
    @ParameterizedTest
    @CsvSource({
        "statemesh-console, True, true, false, true",
        "statemesh-console, True, true, true, false",
        "statemesh-console, True, false, false, false",
        "statemesh-console, False, true, false, false",
        "statemesh-master, True, true, false, false"
    })
    void onlyAReadyConsoleWithOnePortClosedShowsEnforcement(
            String part, String ready, boolean open, boolean closed, boolean isEnforced) {
        Pod pod = new PodBuilder()
                .withNewMetadata()
                .addToLabels(ZonePods.PART, part)
                .endMetadata()
                .withNewStatus()
                .withPhase("Running")
                .withPodIP("192.0.2.7")
                .addNewCondition()
                .withType("Ready")
                .withStatus(ready)
                .endCondition()
                .endStatus()
                .build();

        assertThat(IsolationCheck.isEnforced(
                        List.of(pod), (_, port) -> port == IsolationTestPolicy.OPEN_PORT ? open : closed))
                .isEqualTo(isEnforced);
    }
}
