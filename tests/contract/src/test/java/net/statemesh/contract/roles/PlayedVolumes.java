// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contract.roles;

import static net.statemesh.zone.TestZone.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import net.statemesh.api.Labels;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.Mounts;

/** What makes a master write claims and files. The class is somebody else's: it waits for the first consumer, and its volume is of one node. */
record PlayedVolumes(PlayedCloud zone, String project) {
    private static final String LABEL = "played/disk";

    void run() {
        List.of("played-a", "played-b").forEach(this::play);
    }

    private void play(String name) {
        zone.deploy(project, name, spec("one"));
        Resource<PersistentVolumeClaim> claim =
                zone.admin().persistentVolumeClaims().inNamespace(project).withName(name + "-data");
        await().untilAsserted(() -> assertThat(nodes(name))
                .doesNotContainNull()
                .containsExactly(claim.get().getMetadata().getAnnotations().get("volume.kubernetes.io/selected-node")));

        String other = nodes(name).contains("played-3") ? "played-2" : "played-3";
        PatchContext merge = PatchContext.of(PatchType.JSON_MERGE);
        zone.admin()
                .nodes()
                .withName(other)
                .patch(merge, "{\"metadata\":{\"labels\":{\"" + LABEL + "\":\"" + name + "\"}}}");
        zone.admin().resource("""
            {"apiVersion":"v1","kind":"PersistentVolume","metadata":{"name":"%s"},"spec":{"storageClassName":"played","capacity":{"storage":"1Gi"},
             "accessModes":["ReadWriteOnce"],
             "local":{"path":"/played"},"nodeAffinity":{"required":{"nodeSelectorTerms":[{"matchExpressions":[{"key":"%s","operator":"In","values":["%1$s"]}]}]}}}}
            """.formatted(name, LABEL)).create();
        claim.patch(merge, "{\"spec\":{\"volumeName\":\"" + name + "\"}}");
        zone.change(project, name, _ -> spec("two"));
        await().untilAsserted(() -> assertThat(nodes(name)).containsExactly(other));

        zone.change(project, name, spec -> spec.toBuilder().stopped(true).build());
        await().until(() -> nodes(name).isEmpty());
    }

    private List<String> nodes(String application) {
        return zone.pods(project).stream()
                .filter(pod -> application.equals(pod.getMetadata().getLabels().get(Labels.APPLICATION)))
                .map(pod -> pod.getSpec().getNodeName())
                .toList();
    }

    private static ApplicationSpec spec(String file) {
        return ApplicationSpec.of(ContainerSpec.of("db", "db:1"))
                .volumes(List.of(new Mounts.Volume("data", "/data", new Quantity("1Gi"), "played", false)))
                .files(List.of(new Mounts.File("/etc/db.conf", file, null, null, false)))
                .build();
    }
}
