// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import net.statemesh.load.SteadyRequests;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ingresses and autoscaling, with real containers behind the real router. */
abstract class Traffic extends ZoneSubject<Zone> {
    Traffic(Zone zone) {
        super(zone);
    }

    @Test
    void ingressOfAChartLeadsToItsPodsUnderAGeneratedName(@TempDir Path folder) throws IOException {
        String chart = Files.writeString(folder.resolve("chart.yaml"), """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: chart}
                spec:
                  selector: {matchLabels: {app: chart}}
                  template:
                    metadata: {labels: {app: chart}}
                    spec: {containers: [{name: web, image: '%s', ports: [{name: http, containerPort: 8080}]}]}
                ---
                apiVersion: v1
                kind: Service
                metadata: {name: chart}
                spec: {selector: {app: chart}, ports: [{name: www, port: 80, targetPort: http}]}
                ---
                apiVersion: networking.k8s.io/v1
                kind: Ingress
                metadata: {name: chart}
                spec:
                  ingressClassName: statemesh
                  rules:
                  - http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: chart, port: {name: www}}}}]}
                  - host: chart-example.local
                """.formatted(image()))
                .toString();
        zone.chartInstaller().kubectl("apply", "-f", chart).succeeded();

        String host = await().until(
                        () -> zone.chartInstaller()
                                .kubectl(
                                        "get",
                                        "ingress",
                                        "chart",
                                        "-o",
                                        "jsonpath={.status.loadBalancer.ingress[*].hostname}")
                                .out(),
                        name -> !name.isEmpty());
        String url = zone.url(Zone.EXAMPLE).replaceFirst("//[^:/]+", "//" + host);
        assertServes(url);
        await().untilAsserted(() ->
                assertThat(Replicas.events(zone, "IngressNotServed", "chart")).contains("chart-example.local"));

        zone.chartInstaller().kubectl("delete", "-f", chart).succeeded();
        await().untilAsserted(() -> assertThat(zone.curl(url).out()).contains("SM-INGRESS-101"));
    }

    @Test
    void applicationSleepsWakesForARequestAndGrowsWithMore() {
        ok("deploy", "elastic", "--image", image(), "--port", "8080");
        ok("apps", "scale", "elastic", "--min", "0", "--max", "3", "--requests", "5", "--idle", "10s");
        String url = zone.url("elastic");
        await().until(() -> Replicas.names(zone, "elastic").isEmpty());
        assertThat(ok("apps", "list")).containsPattern("elastic .*Asleep");

        assertThat(zone.curl(url, "-f", "--max-time", "120").succeeded()).contains("Hello from StateMesh");

        try (SteadyRequests _ = zone.requests(url)) {
            awaitReady("elastic", 3);
        }
        await().untilAsserted(
                        () -> assertThat(ok("apps", "history", "elastic")).contains("Asleep", "Woken", "Autoscaled"));
        delete("elastic");
    }
}
