// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import net.statemesh.acceptance.Replicas;
import net.statemesh.load.Outcome;
import net.statemesh.load.SteadyRequests;
import org.jspecify.annotations.Nullable;

/** The owner's replicas are spread over the nodes, and visitors are served while a node or the control plane is lost. */
final class FailoverJourney extends Journey {
    private static final int REPLICAS = 3;

    private String url;
    private @Nullable Watch watch;

    /** What the journey observes from just before a fault. */
    private record Watch(Fault fault, SteadyRequests requests, List<String> containers) {}

    FailoverJourney(Customer customer) {
        super(customer);
    }

    @Override
    void perform() {
        setup.awaitAllElected();
        url = deployPage("shop", "open", "--replicas=" + REPLICAS);
        eventually(() ->
                assertThat(Replicas.readyOn(owner(), "shop")).hasSize(REPLICAS).doesNotHaveDuplicates());
    }

    @Override
    void prepareFor(Fault fault) {
        if (fault == Fault.NODE_LOSS || fault == Fault.CONTROL_PLANE_LOSS) {
            watch = new Watch(fault, steadyRequests(url), Replicas.containers(owner(), "shop"));
        }
    }

    @Override
    void verify() throws InterruptedException {
        eventually(() -> assertThat(Replicas.readyOn(owner(), "shop"))
                .hasSize(REPLICAS)
                .noneMatch(setup.poweredOff()::contains));
        eventually(() ->
                assertThat(Replicas.containers(owner(), "shop")).as("all pods").hasSize(REPLICAS));
        awaitPage(url, "open");
        if (watch != null) {
            watch.requests().finish();
            assertThat(watch.requests().answered()).isPositive();
            if (watch.fault() == Fault.NODE_LOSS) {
                assertOnlyRequestsInFlightFailed(watch.requests().failures());
            } else {
                assertThat(watch.requests().failures()).isEmpty();
                assertThat(Replicas.containers(owner(), "shop")).isEqualTo(watch.containers());
            }
            close();
        }
    }

    /** The router cannot repeat a request that it has sent to a replica on the lost node before that node was declared dead. */
    private void assertOnlyRequestsInFlightFailed(List<Outcome> failures) {
        String node = setup.poweredOff().iterator().next();
        JsonNode alive = setup.admin()
                .kubectl("get", "node", node, "-o", "jsonpath={.status.conditions[?(@.reason=='NodeDead')]}")
                .json();
        // Kubernetes truncates the time to seconds.
        Instant declaredDead =
                Instant.parse(alive.path("lastTransitionTime").asText()).plusSeconds(1);
        assertThat(failures).allSatisfy(failure -> assertThat(failure.sentAt()).isBefore(declaredDead));
    }

    @Override
    public void close() {
        if (watch != null) {
            watch.requests().close();
            watch = null;
        }
    }
}
