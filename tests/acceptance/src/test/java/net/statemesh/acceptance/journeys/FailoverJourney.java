// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.acceptance.Replicas;
import net.statemesh.load.Outcome;
import net.statemesh.load.SteadyRequests;
import org.jspecify.annotations.Nullable;

/** The owner's replicas are spread over the nodes, and visitors are served while any JVM, a node or the control plane is lost. */
final class FailoverJourney extends Journey {
    private static final int REPLICAS = 3;

    /** The first call shows that the Service is reachable. The others continue in the background, and record their results. */
    private static final String START_CALLS = """
            call() { busybox timeout 20 wget -qO /dev/null http://stock:8080; }
            call
            (while [ ! -e /tmp/stop ]; do
              call && echo served || echo "failed at $(busybox date +%T) UTC in $HOSTNAME"
              sleep 0.5
            done) >>/tmp/calls 2>&1 </dev/null &
            """;

    /** A replica that a jail has moved meanwhile has no results. */
    private static final String STOP_CALLS = ": >/tmp/stop; : >>/tmp/calls; busybox sort -u /tmp/calls";

    private String url;
    private @Nullable Watch watch;

    /** What the journey observes from just before a fault. */
    private record Watch(Fault fault, SteadyRequests requests, List<String> containers) {}

    /** The time from the kill of a JVM until it was ready again. */
    private record Outage(Jvm jvm, Instant start, Instant end) {
        boolean excuses(Outcome failure) {
            return jvm.name().equals("ingress")
                    && !failure.endedAt().isBefore(start)
                    && failure.sentAt().isBefore(end);
        }
    }

    FailoverJourney(Customer customer) {
        super(customer);
    }

    @Override
    void perform() {
        setup.awaitAllElected();
        url = deployPage("shop", "open", "--replicas=" + REPLICAS);
        eventually(() ->
                assertThat(Replicas.readyOn(owner(), "shop")).hasSize(REPLICAS).doesNotHaveDuplicates());
        owner().ok("deploy", "stock", "--image=" + imageOf("shop"), "--port=8080", "--replicas=2");
    }

    /**
     * Restarts a component inside its JVM, and then kills one JVM after the other. Meanwhile visitors request the shop, and its replicas
     * call another application by name. Only requests through the killed router may fail.
     */
    void killEachJvm() throws Throwable {
        List<Jvm> jvms = Jvm.all(setup);
        assertThat(jvms).extracting(Jvm::name).contains("supervisor", "ingress", "billing");
        eventually(() -> inEachReplica(START_CALLS));
        List<Outage> outages = new ArrayList<>();
        List<String> calls = new ArrayList<>();
        try (SteadyRequests requests = steadyRequests(url)) {
            Journeys.timed("a component is restarted inside its JVM", this::restartAComponent);
            for (Jvm jvm : jvms) {
                Instant start = Instant.now();
                Journeys.timed(jvm + " is killed and ready again", jvm::kill);
                awaitPage(url, "open");
                outages.add(new Outage(jvm, start, Instant.now()));
            }

            requests.finish();
            eventually(() -> calls.addAll(inEachReplica(STOP_CALLS)));

            assertThat(requests.answered()).isPositive();
            assertAll(
                    () -> assertThat(requests.failures())
                            .as("failed requests during %s", outages)
                            .filteredOn(failure -> outages.stream().noneMatch(outage -> outage.excuses(failure)))
                            .isEmpty(),
                    () -> assertThat(calls)
                            .as("calls by name during %s", outages)
                            .containsOnly("served"));
        }
        // A tower may have missed a slot, and its jail would move replicas during the next fault.
        setup.awaitAllElected();
        // Replicas that jails have moved to one node do not spread out again by themselves.
        if (Replicas.readyOn(owner(), "shop").stream().distinct().count() == 1) {
            JsonNode replica = awaitReplicas(owner(), "shop", REPLICAS).getFirst();
            owner().kubectl("delete", "pod", replica.at("/metadata/name").asText(), "--grace-period=1")
                    .succeeded();
        }
        verify();
    }

    private void restartAComponent() throws IOException {
        String node = "node-1";
        Jvm jvm = Jvm.ofNode(setup, node);
        switch (setup.engine()) {
            case EMBEDDED ->
                jvm.assertRestartsAlone(
                        "tower-" + node,
                        () -> setup.zone().stopTower(node),
                        () -> setup.zone().startNode(node));
            case KUBERNETES ->
                jvm.assertRestartsAlone(
                        "network",
                        () -> setup.admin()
                                .on(node, "statemesh host stop network")
                                .succeeded(),
                        () -> setup.admin()
                                .on(node, "statemesh host start network")
                                .succeeded());
        }
    }

    /** Returns the lines that a script prints in all replicas of the shop. */
    private List<String> inEachReplica(String script) {
        return awaitReplicas(owner(), "shop", REPLICAS).stream()
                .flatMap(pod -> exec(owner(), pod, script).succeeded().lines())
                .toList();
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
