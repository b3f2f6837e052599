// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import net.statemesh.kube.embedded.TestZone.Answer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What charts do with Services. */
class ServiceTypesTest {

    private static final String IN = "/api/v1/namespaces/default";
    private static final String SERVICES = IN + "/services";
    private static final String PORT = "/spec/ports/0/nodePort";

    private static TestZone zone;

    @BeforeAll
    static void start(@TempDir Path folder) {
        zone = TestZone.startForPods(folder);
    }

    @AfterAll
    static void stop() {
        zone.close();
    }

    @Test
    void nodePortIsGivenKeptOverAnUpgradeAndFreedWithTheType() {
        String manifest = "{'metadata':{'name':'a'},'spec':{'type':'NodePort','clusterIP':'','ports':[{'port':80}]}}";
        Answer created = zone.create(SERVICES, manifest);
        assertThat(Integer.parseInt(created.at(PORT))).isBetween(30_000, 32_767);
        String rival = "{'metadata':{'name':'b'},'spec':{'type':'NodePort','ports':[{'port':80,'nodePort':%s}]}}";

        assertThat(zone.put(SERVICES + "/a", manifest.replace('\'', '"')).body().path("spec"))
                .isEqualTo(created.body().path("spec"));
        assertThat(zone.create(SERVICES, rival.formatted(created.at(PORT))).message())
                .contains("already allocated");
        assertThat(zone.create(SERVICES, rival.formatted("80")).message()).contains("30000-32767");

        assertThat(zone.merge(SERVICES + "/a", "{'spec':{'type':'ClusterIP'}}")
                        .body()
                        .at("/spec/ports/0")
                        .has("nodePort"))
                .isFalse();
        assertThat(zone.create(SERVICES + "?dryRun=All", rival.formatted(created.at(PORT)))
                        .code())
                .isEqualTo(201);
        assertThat(zone.create(SERVICES, rival.formatted(created.at(PORT))).code())
                .isEqualTo(201);
    }

    @Test
    void addressComesAndGoesWithExternalName() {
        zone.create(SERVICES, "{'metadata':{'name':'x'},'spec':{'type':'ExternalName','externalName':'db.example'}}");

        String address = zone.merge(
                        SERVICES + "/x", "{'spec':{'type':'ClusterIP','externalName':null,'ports':[{'port':80}]}}")
                .at("/spec/clusterIP");
        assertThat(address).startsWith("10.64.");

        assertThat(zone.merge(SERVICES + "/x", "{'spec':{'type':'ExternalName','externalName':'db.example'}}")
                        .body()
                        .path("spec")
                        .has("clusterIP"))
                .isFalse();
        assertThat(zone.create(
                                SERVICES,
                                "{'metadata':{'name':'y'},'spec':{'clusterIP':'" + address
                                        + "','ports':[{'port':80}]}}")
                        .code())
                .isEqualTo(201);
    }

    @Test
    void endpointsFollowThePodsAndGoWithTheirService() {
        FakePod.ready(zone, "default", "web", "127.0.1.9", 8080);
        assertThat(zone.get(IN + "/endpoints/web").at("/subsets/0/ports/0/port"))
                .isEqualTo("8080");

        zone.merge(IN + "/pods/web/status", "{'status':{'conditions':[{'type':'Ready','status':'False'}]}}");
        await().until(() -> zone.get(IN + "/endpoints/web")
                .at("/subsets/0/notReadyAddresses/0/targetRef/name")
                .equals("web"));
        zone.merge(SERVICES + "/web", "{'spec':{'publishNotReadyAddresses':true}}");
        await().until(() ->
                zone.get(IN + "/endpoints/web").at("/subsets/0/addresses/0/ip").equals("127.0.1.9"));

        zone.delete(SERVICES + "/web");
        await().until(() -> zone.get(IN + "/endpoints/web").code() == 404);
    }

    @Test
    void endpointsWrittenByHandBecomeSlices() {
        String slices =
                "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices?labelSelector=kubernetes.io/service-name%3Ddb";
        zone.create(SERVICES, "{'metadata':{'name':'db'},'spec':{'ports':[{'port':5432}]}}");
        zone.create(
                IN + "/endpoints",
                "{'metadata':{'name':'db'},'subsets':[{'addresses':[{'ip':'junk'},{'ip':'192.0.2.7'}],'ports':[{'port':5433}]}]}");
        await().untilAsserted(() -> assertThat(
                        zone.get(slices).body().at("/items/0/endpoints").findValues("addresses"))
                .hasToString("[[\"192.0.2.7\"]]"));

        zone.delete(IN + "/endpoints/db");
        await().until(() -> zone.get(slices).body().path("items").isEmpty());
    }
}
