// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.cluster.upstream.ControlVersions;
import net.statemesh.cluster.upstream.UpstreamInstaller;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.zone.admission.AdmissionPolicies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a control machine's etcd and API server with the zone's policy for Events. */
@Tag("machines")
class NodeEventsTest implements IsolatedScenario {
    private static final String EVENTS = "/api/v1/namespaces/default/events";
    private static final String EVENT = """
            {"metadata": {"generateName": "e-"}, "reason": "Pulled", "message": "text", "type": "Normal", "count": 1,
             "firstTimestamp": "2026-01-01T00:00:00Z", "source": {"component": "kubelet", "host": "a"},
             "involvedObject": {"kind": "Pod", "namespace": "default", "name": "on-a"}}
            """;

    @Test
    void nodeWritesBoundedEventsAboutItsOwnObjects(@TempDir Path folder) throws Exception {
        runWithBinaries(NodeEventsTest.class, folder);
    }

    static void runWithBinaries(Class<? extends IsolatedScenario> scenario, Path folder) throws Exception {
        Files.createSymbolicLink(
                folder.resolve("binaries"),
                new UpstreamInstaller(folder.resolve("upstream"), _ -> {})
                        .install(
                                ControlVersions.PROGRAMS,
                                Optional.ofNullable(System.getProperty("statemesh.binaries"))
                                        .map(Path::of)));
        IsolatedScenario.run(scenario, folder);
    }

    @Override
    public void perform(Path folder) throws Exception {
        ControlMachine machine = startApiServer(this, folder);
        KubernetesClient admin = machine.administrator();
        await().ignoreExceptions()
                .untilAsserted(() -> admin.raw(
                        "/api/v1/namespaces/default/serviceaccounts",
                        "POST",
                        "{\"metadata\": {\"name\": \"default\"}}"));
        for (String node : List.of("a", "b")) {
            admin.raw("/api/v1/namespaces/default/pods", "POST", """
                    {"metadata": {"name": "on-%1$s"}, "spec": {"nodeName": "%1$s", "containers": [{"name": "c", "image": "i"}],
                     "volumes": [{"name": "v", "persistentVolumeClaim": {"claimName": "on-%1$s"}}]}}
                    """.formatted(node));
        }
        AdmissionPolicies.forDedicatedCluster(machine.settings()).stream()
                .filter(object -> object.getMetadata().getName().equals("statemesh-node-events"))
                .forEach(object -> admin.resource(object).create());
        KubernetesClient a = node(admin, "a");
        KubernetesClient b = node(admin, "b");
        await().untilAsserted(() -> assertThatThrownBy(() -> a.raw(EVENTS, "POST", EVENT.replace("on-a", "on-b")))
                .hasMessageContaining("statemesh-node-events"));
        await().ignoreExceptions()
                .until(() -> a.pods().inNamespace("default").withName("on-a").get() != null);

        String ofNode = EVENT.replace("\"Pod\", \"namespace\": \"default\"", "\"Node\"");
        String withActor = EVENT.replace("\"e-\"", "\"e-\", \"annotations\": {\"statemesh.net/actor\": \"ACTOR\"}");
        List.of(
                        EVENT.replace("generateName\": \"e-", "name\": \"first"),
                        EVENT.replace("Pod", "PersistentVolumeClaim"),
                        EVENT.replace("text", "x".repeat(10_300)),
                        withActor.replace("ACTOR", "a").replace("kubelet", "statemesh-node"),
                        ofNode.replace("on-a", "a"))
                .forEach(event -> assertThat(a.raw(EVENTS, "POST", event)).contains("uid"));
        assertThat(patch(a, "{\"count\": 2}").getCount()).isEqualTo(2);

        Map.of(
                        EVENT.replace("on-a", "on-b"),
                        "involvedObject must be",
                        EVENT.replace("Pod", "Application"),
                        "involvedObject must be",
                        ofNode.replace("on-a", "b"),
                        "involvedObject must be",
                        EVENT.replace("kubelet", "statemesh:master"),
                        "source and actor",
                        withActor.replace("ACTOR", "statemesh:master"),
                        "source and actor",
                        EVENT.replace("Pulled", "x".repeat(17_000)),
                        "at most 16384 bytes")
                .forEach((event, denial) ->
                        assertThatThrownBy(() -> a.raw(EVENTS, "POST", event)).hasMessageContaining(denial));
        assertThatThrownBy(() -> patch(b, "{\"source\": {\"host\": \"b\"}, \"involvedObject\": {\"name\": \"on-b\"}}"))
                .hasMessageContaining("source and actor");
        assertThatThrownBy(() -> a.raw("/apis/events.k8s.io/v1/namespaces/default/events", "POST", """
                {"metadata": {"name": "new"}, "eventTime": "2026-01-01T00:00:00.000000Z", "reportingController": "kubelet", "reportingInstance": "a",
                 "action": "Pull", "reason": "Pulled", "type": "Normal", "regarding": {"kind": "Pod", "namespace": "default", "name": "on-a"}}
                """))
                .hasMessageContaining("forbidden");

        assertThatThrownBy(() -> IntStream.range(0, 10_000).parallel().forEach(_ -> a.raw(EVENTS, "POST", EVENT)))
                .hasMessageContaining("limit reached on type User");
        assertThat(b.raw(EVENTS, "POST", EVENT.replace("a\"}", "b\"}"))).contains("uid");
        assertThat(admin.raw(EVENTS, "POST", EVENT.replace("Pod", "Application")))
                .contains("uid");
    }

    static ControlMachine startApiServer(IsolatedScenario scenario, Path folder) throws IOException {
        ControlMember self = ControlMember.numbered("control-1", 1, "192.0.2.1", ZoneAddresses.DEFAULT);
        scenario.shell("ip address add 192.0.2.1 dev lo");
        ControlRecord record = new ControlRecord(
                ControlRecord.FORMAT,
                ControlRecord.Phase.CREATING,
                self,
                false,
                new ZoneSettings("test", "example.test", 443, 80, "192.0.2.1:5000"),
                ZoneAddresses.DEFAULT.toString(),
                false,
                folder.resolve("binaries").toString(),
                List.of());
        ControlMachine machine = new ControlMachine(new ZoneFolder(folder), record).save(record);
        ControlProgress progress = new ControlProgress(_ -> {}, _ -> {}, Duration.ofMinutes(2));
        new ControlPlane(null, _ -> List.of(), progress, Clock.systemUTC()).issueCertificates(machine);
        new Revocations(machine).file().deny(Set.of());
        scenario.start(machine.etcd().configure(true, Map.of()).command());
        ApiServerComponent api = new ApiServerComponent(machine);
        Process server = scenario.start(api.configure().command());
        await().pollInterval(Duration.ofSeconds(1))
                .failFast(() -> !server.isAlive())
                .until(() -> api.missing().isEmpty());
        return machine;
    }

    private static KubernetesClient node(KubernetesClient admin, String name) {
        return new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(admin.getConfiguration())
                        .withImpersonateUsername("system:node:" + name)
                        .withImpersonateGroups("system:nodes")
                        .withRequestRetryBackoffLimit(0)
                        .build())
                .build();
    }

    private static Event patch(KubernetesClient client, String change) {
        return client.resource(new EventBuilder()
                        .withNewMetadata()
                        .withNamespace("default")
                        .withName("first")
                        .endMetadata()
                        .build())
                .patch(PatchContext.of(PatchType.JSON_MERGE), change);
    }
}
