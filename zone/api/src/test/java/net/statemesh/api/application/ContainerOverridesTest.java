// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.Optional;
import net.statemesh.api.validation.KubeletValidation;
import net.statemesh.api.validation.Violation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContainerOverridesTest {
    private static final ContainerSpec WEB = ContainerSpec.of("web", "web:1");

    private static Pod pod(ContainerSpec container) {
        return new PodBuilder()
                .withNewMetadata()
                .withAnnotations(ContainerOverrides.annotations(
                        ApplicationSpec.of(container).build()))
                .endMetadata()
                .build();
    }

    @Test
    void aNamedUserAndAStopSignalReachTheNodeForTheirContainerOnly() {
        Pod pod = pod(WEB.withProcess(null, "postgres:100").withStopSignal("SIGWINCH"));
        assertThat(ContainerOverrides.user(pod, "web")).contains("postgres:100");
        assertThat(ContainerOverrides.stopSignal(pod, "web")).contains(28);
        assertThat(ContainerOverrides.user(pod, "other")).isEmpty();
        assertThat(ContainerOverrides.user(pod(WEB.withProcess(null, "1000:100")), "web"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"SIGINT,SIGINT", "quit,SIGQUIT", "10,SIGUSR1", "15,SIGTERM", "31,SIGSYS", "0,", "SIGNAL,"})
    void signalsAreReadAsDockerReadsThem(String written, String name) {
        assertThat(ContainerOverrides.signalName(written)).isEqualTo(Optional.ofNullable(name));
    }

    @Test
    void whatAKubeletWouldIgnoreIsRefusedOnAnExistingCluster() {
        assertThat(KubeletValidation.check(
                        ApplicationSpec.of(WEB.withProcess(null, "app").withStopSignal("SIGINT"))
                                .build()))
                .extracting(Violation::field)
                .containsExactly("spec.containers[0].user", "spec.containers[0].stopSignal");
        assertThat(KubeletValidation.check(
                        ApplicationSpec.of(WEB.withProcess(null, "1000")).build()))
                .isEmpty();
    }
}
