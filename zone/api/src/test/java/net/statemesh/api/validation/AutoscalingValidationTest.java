// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.validation;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ApplicationSpecBuilder;
import net.statemesh.api.application.Autoscaling;
import net.statemesh.api.application.ComputeResources;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.Entrypoint;
import org.junit.jupiter.api.Test;

class AutoscalingValidationTest {
    private static final ContainerSpec WEB = ContainerSpec.of("web", "web:1");

    private static ApplicationSpecBuilder reached() {
        return ApplicationSpec.of(WEB).entrypoints(List.of(Entrypoint.toPort(80)));
    }

    private static List<String> wrong(ApplicationSpecBuilder spec, int least, int most, Integer requests, Integer cpu) {
        return ApplicationValidation.ofAutoscaling(
                        spec.autoscaling(new Autoscaling(least, most, requests, cpu, null, null, null))
                                .build())
                .stream()
                .map(Violation::sentence)
                .toList();
    }

    @Test
    void sleepingNeedsNoTargetButMoreReplicasDo() {
        assertThat(wrong(reached(), 0, 1, null, null)).isEmpty();
        assertThat(wrong(reached(), 0, 2, null, null))
                .singleElement()
                .asString()
                .contains("maxReplicas", "only with a target");
    }

    @Test
    void mostIsNotBelowLeast() {
        assertThat(wrong(reached(), 3, 2, 10, null))
                .singleElement()
                .asString()
                .contains("at least minReplicas, which is 3");
    }

    @Test
    void requestsNeedAnEntrypoint() {
        assertThat(wrong(ApplicationSpec.of(WEB), 0, 2, 10, null))
                .hasSize(2)
                .allMatch(text -> text.contains("without an entrypoint"));
    }

    @Test
    void shareNeedsAnAmountInEveryContainer() {
        ContainerSpec sized =
                ContainerSpec.of("sized", "a:1").withResources(ComputeResources.exactly(new Quantity("1"), null));
        assertThat(wrong(ApplicationSpec.of(sized), 1, 2, null, 70)).isEmpty();
        assertThat(wrong(ApplicationSpec.of(sized, WEB), 1, 2, null, 70))
                .singleElement()
                .asString()
                .contains("container 'web' needs resources.requests.cpu");
    }
}
