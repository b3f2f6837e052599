// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.autoscale;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.metrics.v1beta1.PodMetrics;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.statemesh.api.Reason;
import net.statemesh.api.application.Autoscaling;
import net.statemesh.api.traffic.TrafficReport;
import org.junit.jupiter.api.Test;

class ScalerTest {
    private static final Autoscaling BY_REQUESTS = new Autoscaling(0, 10, 10, null, null, 60, 120);
    private static final Autoscaling BY_USE = new Autoscaling(1, 10, null, 50, 80, 60, null);
    private static final Instant NOW = Instant.parse("2030-01-01T00:10:00Z");

    @Test
    void burstCountsWithTheNextReport() {
        PlayedLoad load = new PlayedLoad(BY_REQUESTS, 1, 1, 1).run(20, 1).run(5, 500);

        assertThat(load.replicas).isEqualTo(10);
        assertThat(load.changes.getLast().why()).contains("requests per second", "maxReplicas allows no more");
    }

    /** A request a minute was too little to be seen in kedacore/http-add-on#1352. */
    @Test
    void rareRequestsKeepItAwake() {
        PlayedLoad load = new PlayedLoad(BY_REQUESTS, 1, 3, 1);
        for (int minute = 0; minute < 30; minute++) {
            load.step(1);
            load.run(59, 0);
        }

        assertThat(load.changes).isEmpty();
    }

    /** It woke and slept by itself in sablierapp/sablier#124. */
    @Test
    void onlyARequestWakesIt() {
        PlayedLoad load = new PlayedLoad(BY_REQUESTS, 1, 2, 1).run(10, 5).run(200, 0);
        load.loseMaster(10);
        load.cutOff.add(0);
        load.run(3600, 0);
        assertThat(load.changes).extracting(PlayedLoad.Change::reason).containsExactly(Reason.ASLEEP);

        load.cutOff.clear();
        load.step(1);

        assertThat(load.changes).extracting(PlayedLoad.Change::reason).containsExactly(Reason.ASLEEP, Reason.WOKEN);
    }

    @Test
    void nothingEndsWhileNoRouterIsHeard() {
        PlayedLoad load = new PlayedLoad(BY_REQUESTS, 5, 1, 1).run(10, 45);
        load.cutOff.add(0);

        assertThat(load.run(3600, 0).changes).isEmpty();
    }

    @Test
    void routerThatHasEndedIsNotWaitedForForEver() {
        PlayedLoad load = new PlayedLoad(BY_REQUESTS, 1, 2, 1).run(10, 5);
        load.cutOff.add(0);

        assertThat(load.run(170, 0).replicas).isEqualTo(1);
        assertThat(load.run(20, 0).replicas).isZero();
    }

    @Test
    void deployBeginsTheIdleTimeAnew() {
        PlayedLoad load = new PlayedLoad(BY_REQUESTS, 1, 1, 1).run(100, 0);
        load.generation++;

        assertThat(load.run(119, 0).replicas).isEqualTo(1);
        assertThat(load.run(2, 0).replicas).isZero();
    }

    @Test
    void reportThatIsCutShortOrUnreadableIsNotTakenForQuiet() {
        RouterReports reports = new RouterReports();
        for (String text :
                List.of("{}", "null", "nonsense", new TrafficReport(1, Map.of("team/other", 1.0), true).text())) {
            reports.take(Map.of("router", text), 0);
            assertThat(reports.of(PlayedLoad.NAME, 0)).as(text).isEqualTo(new Requests(0, false, false));
        }
    }

    private static PlayedLoad using(int replicas, List<Double> cpu, List<Double> memory) {
        PlayedLoad load = new PlayedLoad(BY_USE, replicas, 1, 1);
        load.use = Map.of(
                Target.CPU, Reading.ofReplicas(cpu, replicas), Target.MEMORY, Reading.ofReplicas(memory, replicas));
        return load;
    }

    @Test
    void targetThatNeedsTheMostCounts() {
        PlayedLoad load = using(2, List.of(100.0, 90.0), List.of(10.0, 10.0)).run(600, 0);

        assertThat(load.changes).singleElement().satisfies(change -> {
            assertThat(change.to()).isEqualTo(4);
            assertThat(change.why())
                    .isEqualTo("replicas use 95 % of the CPU that they request, and the target is 50 %");
        });
    }

    /** The extra replica of a rollout became a reason for more in kubernetes/kubernetes#123325. */
    @Test
    void rolloutAddsNothing() {
        assertThat(using(1, List.of(40.0, 40.0), List.of(70.0, 70.0)).run(600, 0).changes)
                .isEmpty();
    }

    /** Replicas without figures drove the count to its most in kubernetes/kubernetes#87199. */
    @Test
    void replicasWithoutFiguresNeitherAddNorEndAny() {
        assertThat(using(4, List.of(45.0), List.of(10.0)).run(600, 0).changes).isEmpty();
        assertThat(using(4, List.of(), List.of()).run(600, 0).changes).isEmpty();
    }

    @Test
    void onlyReplicasThatHaveWarmedUpAreMeasured() {
        List<Pod> pods = Stream.of("00:00:00", "00:09:45")
                .map(since -> Serialization.unmarshal("""
                metadata: {name: '%s'}
                spec: {containers: [{name: a, resources: {requests: {cpu: 100m}}}, {name: b, resources: {limits: {cpu: 300m}}}]}
                status: {conditions: [{type: Ready, status: 'True', lastTransitionTime: '2030-01-01T%1$sZ'}]}
                """.formatted(since), Pod.class))
                .toList();
        PodMetrics use = Serialization.unmarshal(
                "containers: [{name: a, usage: {cpu: 150000000n}}, {name: b, usage: {cpu: 50m}}]", PodMetrics.class);

        assertThat(ReplicaUse.percents(Target.CPU, pods, Map.of("00:00:00", use, "00:09:45", use), NOW))
                .containsExactly(50.0);
    }
}
