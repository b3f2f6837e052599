// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import net.statemesh.kube.embedded.TestZone.Answer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The stock kubectl on workloads, as far as no controller is needed. */
@Tag("acceptance")
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class KubectlWorkloadsTest {
    @TempDir
    static Path folder;

    private static TestZone zone;
    private static StockClient kubectl;

    @BeforeAll
    static void start() {
        zone = TestZone.start(folder);
        kubectl = new StockClient("kubectl", zone);
    }

    @AfterAll
    static void stop() {
        zone.close();
    }

    @Test
    void createsAndDescribesByEveryTypedCommand() {
        kubectl.ok("create namespace typed");
        kubectl.ok("-n typed create deployment web --image=web:1 --replicas=2 --port=80");
        kubectl.ok("-n typed create job once --image=web:1 -- true");
        kubectl.ok("-n typed create cronjob nightly --image=web:1 --schedule", "0 3 * * *");
        kubectl.ok("-n typed create job by-hand --from=cronjob/nightly");
        kubectl.ok("-n typed create ingress web --rule=shop.example.org/*=web:80,tls=certificate");
        kubectl.ok("-n typed create poddisruptionbudget web --selector=app=web --min-available=50%");
        kubectl.ok("-n typed autoscale deployment web --max=5 --cpu-percent=60");
        kubectl.ok("-n typed expose deployment web");
        kubectl.ok("create priorityclass high --value=100");

        assertThat(kubectl.ok("-n typed get all,ingress,pdb"))
                .containsPattern("deployment.apps/web +0/2 +0 +0 ")
                .containsPattern("job.batch/by-hand +Running +0/1 ")
                .containsPattern("Deployment/web +cpu: <unknown>/60% +1 +5 ")
                .containsPattern("shop.example.org +80, 443 ")
                .containsPattern("web +50% +N/A +0 ");
        assertThat(kubectl.ok("-n typed describe deployment,job,cronjob,hpa,ingress,pdb"))
                .contains(
                        "25% max unavailable, 25% max surge",
                        "job-name=once", "0 3 * * *", "<unknown> / 60%", "certificate terminates shop.example.org");
    }

    @Test
    void scalesAndSteersARollout() {
        String web = Manifests.collection("deployments") + "/web";
        kubectl.ok("create deployment web --image=web:1");
        kubectl.ok("scale deployment web --replicas=3");
        kubectl.refused("scale deployment web --current-replicas=1 --replicas=0");
        kubectl.ok("scale deployment web --current-replicas=3 --replicas=0");
        kubectl.ok("set image deployment/web web=web:2");
        kubectl.ok("rollout restart deployment web");
        assertThat(kubectl.ok("rollout status deployment web --watch=false")).contains("spec update to be observed");
        zone.patch(web + "/status", "application/merge-patch+json", "{\"status\":{\"observedGeneration\":5}}");
        assertThat(kubectl.ok("rollout status deployment web")).contains("successfully rolled out");
        kubectl.ok("rollout pause deployment web");

        Answer stored = zone.get(web);
        assertThat(stored.at("/spec/replicas")).isEqualTo("0");
        assertThat(stored.at("/spec/paused")).isEqualTo("true");
        assertThat(stored.at("/spec/template/spec/containers/0/image")).isEqualTo("web:2");
    }

    @Test
    void explainsWorkloads() {
        assertThat(kubectl.ok("explain cronjob.spec"))
                .contains("timeZone")
                .containsPattern("schedule\\s+<string> -required-");
    }

    @Test
    void appliesAKustomizationFromTheClientAndThenFromTheServer() throws IOException {
        Path overlay = Files.createDirectory(folder.resolve("overlay"));
        Files.writeString(
                overlay.resolve("web.yaml"),
                Manifests.of(
                                "deployments",
                                "web",
                                "/apiVersion=apps/v1; /kind=Deployment; /spec/template/spec/containers/0/envFrom=[{configMapRef: {name: settings}}]")
                        .toString());
        String kustomization = """
                namePrefix: staged-
                resources: [web.yaml]
                images: [{name: web, newTag: '%d'}]
                configMapGenerator: [{name: settings, literals: [COLOUR=red]}]
                """;
        Files.writeString(overlay.resolve("kustomization.yaml"), kustomization.formatted(2));
        assertThat(kubectl.ok("apply -k overlay")).contains("deployment.apps/staged-web created");
        assertThat(kubectl.ok("apply -k overlay")).contains("deployment.apps/staged-web unchanged");
        Files.writeString(overlay.resolve("kustomization.yaml"), kustomization.formatted(3));
        assertThat(kubectl.refused("diff -k overlay")).containsPattern("\\+ +image: web:3");
        kubectl.ok("apply --server-side -k overlay");

        String staged = Manifests.collection("deployments") + "/staged-web";
        JsonNode container = zone.get(staged).body().at("/spec/template/spec/containers/0");
        assertThat(container.path("image").asText()).isEqualTo("web:3");
        assertThat(zone.get("/api/v1/namespaces/default/configmaps/"
                                + container.at("/envFrom/0/configMapRef/name").asText())
                        .at("/data/COLOUR"))
                .isEqualTo("red");
        kubectl.ok("delete -k overlay");
        assertThat(zone.get(staged).code()).isEqualTo(404);
    }
}
