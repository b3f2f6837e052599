// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.machine.SystemProgram;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The stock Helm against this server. There are no nodes, so the test ends the pods and jobs of hooks: well, unless their image is "broken". */
@Tag("acceptance")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class HelmTest {
    private static final Path RESOURCES = Path.of("src/test/resources").toAbsolutePath();
    private static final String SHOP = RESOURCES.resolve("charts/shop").toString();
    private static final String IMAGE = "/spec/template/spec/containers/0/image";

    @TempDir
    static Path folder;

    private static TestZone zone;
    private static StockClient helm;
    private static ScheduledExecutorService hooks;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        SystemProgram.Result found = SystemProgram.of(
                        new ProcessBuilder(RESOURCES.resolve("helm").toString()).redirectErrorStream(true))
                .limit(Duration.ofMinutes(5))
                .run();
        assertThat(found.exitCode()).as(found.output()).isZero();
        zone = TestZone.start(folder);
        helm = new StockClient(found.output().lines().toList().getLast(), zone);
        hooks = Executors.newSingleThreadScheduledExecutor();
        var _ = hooks.scheduleWithFixedDelay(HelmTest::endHooks, 0, 200, TimeUnit.MILLISECONDS);
    }

    @AfterAll
    static void stop() {
        hooks.close();
        zone.close();
    }

    @Test
    void chartOfHelmCreateIsInstalledTestedAndUninstalled() {
        helm.ok("create first");
        assertThat(
                        helm.ok(
                                "install first ./first -n first --create-namespace --set ingress.enabled=true,autoscaling.enabled=true"))
                .contains("STATUS: deployed")
                .doesNotContain("unknown field");
        List<String> objects = List.of(
                "/apis/apps/v1/namespaces/first/deployments/first",
                "/api/v1/namespaces/first/services/first",
                "/apis/networking.k8s.io/v1/namespaces/first/ingresses/first",
                "/apis/autoscaling/v2/namespaces/first/horizontalpodautoscalers/first");
        assertThat(objects).allMatch(path -> zone.get(path).code() == 200);
        assertThat(helm.ok("test first -n first")).containsPattern("Phase: +Succeeded");
        helm.ok("uninstall first -n first --wait");
        assertThat(objects).allMatch(path -> zone.get(path).code() == 404);
    }

    /** The change of strategy is the one that failed in helm/helm#5144. */
    @Test
    void releaseIsUpgradedAndRolledBack() {
        String web = "/apis/apps/v1/namespaces/shop/deployments/web";
        String nightly = "/apis/batch/v1/namespaces/shop/cronjobs/nightly";
        helm.ok("install shop -n shop --create-namespace", SHOP);
        JsonNode installed = zone.get(web).body().path("spec");
        helm.ok("upgrade shop -n shop", SHOP);
        assertThat(zone.get(web).at("/metadata/generation")).isEqualTo("1");

        helm.ok("upgrade shop -n shop --set image=shop:2,recreate=true,nightly=false", SHOP);
        assertThat(zone.get(web).body().at("/spec/strategy")).isEqualTo(Manifests.yaml("{type: Recreate}"));
        assertThat(zone.get("/apis/apps/v1/namespaces/shop/statefulsets/db").at(IMAGE))
                .isEqualTo("shop:2");
        assertThat(zone.get("/apis/batch/v1/namespaces/shop/jobs/migrate").at(IMAGE))
                .isEqualTo("shop:2");
        assertThat(zone.get("/apis/shop.example.org/v1/namespaces/shop/boats/ferry")
                        .at("/spec/image"))
                .isEqualTo("shop:2");
        assertThat(zone.get(nightly).code()).isEqualTo(404);

        helm.ok("rollback shop 1 -n shop");
        assertThat(zone.get(web).body().path("spec")).isEqualTo(installed);
        assertThat(zone.get(nightly).code()).isEqualTo(200);

        assertThat(helm.refused("upgrade shop -n shop --set image=broken", SHOP))
                .contains("pre-upgrade hooks failed", "BackoffLimitExceeded");
        assertThat(zone.get(web).at(IMAGE)).isEqualTo("shop:1");
    }

    private static void endHooks() {
        for (JsonNode pod : zone.get("/api/v1/pods").body().path("items")) {
            end("/api/v1", "pods", pod, "{phase: Succeeded}");
        }
        for (JsonNode job : zone.get("/apis/batch/v1/jobs").body().path("items")) {
            String end = job.at(IMAGE).asText().equals("broken") ? "Failed, reason: BackoffLimitExceeded" : "Complete";
            end("/apis/batch/v1", "jobs", job, "{conditions: [{status: 'True', type: " + end + "}]}");
        }
    }

    private static void end(String version, String resource, JsonNode object, String status) {
        zone.patch(
                "%s/namespaces/%s/%s/%s/status".formatted(version, Meta.namespace(object), resource, Meta.name(object)),
                "application/merge-patch+json",
                Manifests.yaml("{metadata: {uid: '%s'}, status: %s}".formatted(Meta.uid(object), status))
                        .toString());
    }
}
