// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import net.statemesh.join.protocol.EnrollmentEndpoint;
import org.junit.jupiter.api.Test;

class EnrollmentPublisherTest {
    @Test
    void onlyTheEnrollmentEndpointChanges() {
        EnrollmentEndpoint endpoint =
                new EnrollmentEndpoint(List.of(URI.create("https://192.0.2.1:7443")), List.of("a".repeat(64)));
        List<String> present = List.of("https://example.test", "enroll://old", "gateway");

        assertThat(EnrollmentPublisher.merged(present, Optional.of(endpoint)))
                .containsExactly("enroll://192.0.2.1:7443/" + "a".repeat(64), "https://example.test", "gateway");
        assertThat(EnrollmentPublisher.merged(present, Optional.empty()))
                .containsExactly("https://example.test", "gateway");
    }
}
