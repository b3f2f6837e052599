// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Iterator;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.postgres.PostgresErrors;
import org.junit.jupiter.api.Test;

class BillingStartupTest {
    @Test
    void waitsForTheApiServerAndTheDatabaseButNotForAnUnsuitableOne() {
        StateMeshException unsuitable =
                new StateMeshException(PostgresErrors.UNSUITABLE, "fsync is off.", List.of(), List.of());
        Iterator<RuntimeException> failures = List.of(
                        new KubernetesClientException("the zone settings do not exist yet"),
                        new StateMeshException(PostgresErrors.FAILED, "It is starting up.", List.of(), List.of()),
                        unsuitable)
                .iterator();

        assertThatThrownBy(() -> BillingStartup.retry(() -> {
                    throw failures.next();
                }))
                .isSameAs(unsuitable);
    }
}
