// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Objects;
import net.statemesh.cli.yaml.YamlTree;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProgressTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Deployment  | replicas: 2 | observedGeneration: 2, replicas: 2, updatedReplicas: 2, availableReplicas: 2 | DONE
            Deployment  | replicas: 2 | observedGeneration: 1, replicas: 2, updatedReplicas: 2, availableReplicas: 2 | UNDERWAY
            Deployment  | replicas: 2 | observedGeneration: 2, replicas: 3, updatedReplicas: 2, availableReplicas: 2 | UNDERWAY
            Deployment  | replicas: 2 | observedGeneration: 2, replicas: 2, updatedReplicas: 1, availableReplicas: 2 | UNDERWAY
            Deployment  | replicas: 0 | observedGeneration: 2                                                        | DONE
            Deployment  | paused: true | observedGeneration: 2                                                       | DONE
            Deployment  |             | observedGeneration: 2, conditions: [{reason: ProgressDeadlineExceeded}]      | FAILED
            Deployment  |             | observedGeneration: 1, conditions: [{reason: ProgressDeadlineExceeded}]      | UNDERWAY
            StatefulSet |             | observedGeneration: 2, replicas: 1, readyReplicas: 1                         | UNDERWAY
            StatefulSet | updateStrategy: {type: OnDelete} | observedGeneration: 2, replicas: 1, readyReplicas: 1    | DONE
            StatefulSet | updateStrategy: {rollingUpdate: {partition: 1}} | observedGeneration: 2, readyReplicas: 1  | DONE
            DaemonSet   |             | observedGeneration: 2, desiredNumberScheduled: 2, numberAvailable: 2, updatedNumberScheduled: 1 | UNDERWAY
            DaemonSet   |             | observedGeneration: 2, desiredNumberScheduled: 2, numberAvailable: 2, updatedNumberScheduled: 2 | DONE
            Job         |             | failed: 1                                                                    | UNDERWAY
            Job         |             | conditions: [{type: Complete, status: "True"}]                               | DONE
            Job         |             | conditions: [{type: Failed, status: "True"}]                                 | FAILED
            Pod         |             | phase: Running                                                               | UNDERWAY
            Pod         |             | phase: Succeeded                                                             | DONE
            """)
    void anObjectIsThereWhenItsStatusSaysSo(String kind, String spec, String status, Progress.State state) {
        JsonNode object = tree(
                "{metadata: {generation: 2}, spec: {" + Objects.toString(spec, "") + "}, status: {" + status + "}}");
        assertThat(Progress.of(kind, object).state()).isEqualTo(state);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            state: {waiting: {reason: ErrImagePull, message: no tag}}                       | ImagePullFailed | is waiting: ErrImagePull: no tag
            state: {waiting: {reason: ErrImagePull, message: TLS handshake timeout}}        | ''              | TLS handshake timeout
            state: {waiting: {reason: CreateContainerConfigError, message: no secret}}      | ''              | no secret
            restartCount: 1, lastState: {terminated: {exitCode: 3}}                         | ''              | exit code 3
            restartCount: 3, lastState: {terminated: {exitCode: 3}}                         | CrashLooping    | exit code 3
            restartCount: 3, lastState: {terminated: {exitCode: 137, reason: OOMKilled}}    | OutOfMemory     | OOMKilled
            state: {running: {}}                                                            | ''              | is not ready
            """)
    void aPodSaysWhyItIsNotReadyAndWhetherWaitingHelps(String container, String reason, String words) {
        PodTrouble trouble = PodTrouble.of(tree("{status: {containerStatuses: [{name: c, " + container + "}]}}"))
                .orElseThrow();
        assertThat(trouble.reason()).isEqualTo(reason);
        assertThat(trouble.words()).contains(words);
    }

    @Test
    void aPodOnItsWayHasNoTrouble() {
        assertThat(PodTrouble.of(tree("""
                status:
                  initContainerStatuses: [{state: {terminated: {exitCode: 0}}}]
                  containerStatuses: [{state: {waiting: {reason: PodInitializing}}}]
                """))).isEmpty();
    }

    private static JsonNode tree(String yaml) {
        return YamlTree.parse(yaml, "test").getFirst().value();
    }
}
