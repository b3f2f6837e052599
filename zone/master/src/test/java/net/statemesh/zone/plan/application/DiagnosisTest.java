// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiagnosisTest {
    @ParameterizedTest
    @CsvSource({
        "Error, false, CrashLooping",
        "OOMKilled, false, OutOfMemory",
        "StartError, false, ContainerNotStarted",
        "ContainerStatusUnknown, false, ''",
        "Error, true, ''",
    })
    void onlyAContainerThatRanAndExitedByItselfHasCrashed(String terminated, boolean isDeleted, String reason) {
        Pod pod = new PodBuilder()
                .withNewMetadata()
                .withDeletionTimestamp(isDeleted ? "2026-01-01T00:00:00Z" : null)
                .endMetadata()
                .withNewSpec()
                .withNodeName("node-1")
                .endSpec()
                .withNewStatus()
                .withContainerStatuses(new ContainerStatusBuilder()
                        .withName("web")
                        .withNewState()
                        .withNewTerminated()
                        .withReason(terminated)
                        .withExitCode(137)
                        .endTerminated()
                        .endState()
                        .build())
                .endStatus()
                .build();

        assertThat(Diagnosis.of(pod).map(Trouble::reason).orElse("")).isEqualTo(reason);
    }

    @ParameterizedTest
    @CsvSource({
        "secret \"key\" not found, SecretMissing",
        "configmap \"settings\" not found, ContainerNotStarted",
        "'failed to sync secret cache: timed out waiting for the condition', ''",
        "'failed to sync configmap cache: timed out waiting for the condition', ''",
    })
    void objectThatTheKubeletHasNotReceivedYetIsNotMissing(String message, String reason) {
        Pod pod = new PodBuilder()
                .withNewSpec()
                .withNodeName("node-1")
                .endSpec()
                .withNewStatus()
                .withContainerStatuses(new ContainerStatusBuilder()
                        .withName("web")
                        .withNewState()
                        .withNewWaiting(message, "CreateContainerConfigError")
                        .endState()
                        .build())
                .endStatus()
                .build();

        assertThat(Diagnosis.of(pod).map(Trouble::reason).orElse("")).isEqualTo(reason);
    }
}
