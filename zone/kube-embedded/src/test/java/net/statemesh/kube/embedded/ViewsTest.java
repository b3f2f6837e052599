// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import net.statemesh.kube.embedded.TestZone.Answer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Resources that show the objects of another in their own form: autoscaling/v1 and events.k8s.io/v1. */
class ViewsTest {
    private static final String SCALERS = "/apis/autoscaling/v1/namespaces/default/horizontalpodautoscalers";
    private static final String STORED_SCALERS = Manifests.collection("horizontalpodautoscalers");
    private static final String EVENTS = "/apis/events.k8s.io/v1/namespaces/default/events";
    private static final String MEMORY =
            "{type: Resource, resource: {name: memory, target: {type: AverageValue, averageValue: 1Gi}}}";
    private static final String CPU =
            "{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: %d}}}";

    @TempDir
    static Path folder;

    private static TestZone zone;

    @BeforeAll
    static void start() {
        zone = TestZone.start(folder);
    }

    @AfterAll
    static void stop() {
        zone.close();
    }

    @Test
    void percentageOfTheFirstVersionIsAMetricOfTheSecond() {
        Answer made = zone.post(
                SCALERS,
                Manifests.of("horizontalpodautoscalers", "old", "/spec/targetCPUUtilizationPercentage=60")
                        .toString());
        assertThat(made.at("/apiVersion")).as(made.message()).isEqualTo("autoscaling/v1");
        assertThat(made.at("/spec/targetCPUUtilizationPercentage")).isEqualTo("60");
        assertThat(zone.get(STORED_SCALERS + "/old").body().at("/spec/metrics"))
                .isEqualTo(Manifests.yaml("[" + CPU.formatted(60) + "]"));
    }

    @Test
    void writeToTheFirstVersionKeepsWhatItCannotSay() {
        zone.post(
                STORED_SCALERS,
                Manifests.of(
                                "horizontalpodautoscalers",
                                "rich",
                                "/spec/behavior={}; /spec/metrics=[" + MEMORY + ", " + CPU.formatted(50) + "]")
                        .toString());
        JsonNode read = zone.get(SCALERS + "/rich").body();
        assertThat(zone.put(SCALERS + "/rich", read.toString()).body()).isEqualTo(read);
        zone.patch(
                SCALERS + "/rich",
                "application/merge-patch+json",
                "{\"spec\":{\"targetCPUUtilizationPercentage\":70}}");

        Answer stored = zone.get(STORED_SCALERS + "/rich");
        assertThat(stored.body().at("/spec/metrics"))
                .isEqualTo(Manifests.yaml("[" + MEMORY + ", " + CPU.formatted(70) + "]"));
        assertThat(stored.at("/spec/behavior/scaleUp/selectPolicy")).isEqualTo("Max");
        assertThat(zone.put(SCALERS + "/rich", read.toString()).code()).isEqualTo(409);
    }

    @Test
    void eventIsTheSameUnderBothNames() {
        Answer applied = zone.patch(EVENTS + "/seen?fieldManager=test", "application/apply-patch+yaml", """
                {"apiVersion": "events.k8s.io/v1", "kind": "Event", "note": "hello", "reportingController": "example.org/a",
                 "regarding": {"namespace": "default", "name": "web"}}""");
        assertThat(applied.at("/note")).as(applied.message()).isEqualTo("hello");
        assertThat(zone.get("/api/v1/namespaces/default/events?fieldSelector=source=example.org/a")
                        .at("/items/0/message"))
                .isEqualTo("hello");
        assertThat(zone.get(EVENTS + "?fieldSelector=regarding.name=web").at("/items/0/regarding/name"))
                .isEqualTo("web");
        assertThat(zone.get(EVENTS + "?fieldSelector=regarding.name=other")
                        .body()
                        .path("items"))
                .isEmpty();
        assertThat(zone.delete(EVENTS + "/seen").code()).isEqualTo(200);
        assertThat(zone.get("/api/v1/namespaces/default/events/seen").code()).isEqualTo(404);
    }
}
