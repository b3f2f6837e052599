// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.install;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import net.statemesh.api.Labels;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.volume.VolumeNames;
import org.junit.jupiter.api.Test;

class ZonePodsTest {
    private static final ZoneSettings SETTINGS = new ZoneSettings("prod", "example.net", 443, 80, "");
    private static final List<HasMetadata> OBJECTS = ZonePods.all(SETTINGS, "r/zone:1");

    private static List<PodTemplateSpec> templates() {
        return OBJECTS.stream()
                .<PodTemplateSpec>mapMulti((object, found) -> {
                    switch (object) {
                        case Deployment masters ->
                            found.accept(masters.getSpec().getTemplate());
                        case DaemonSet routers -> found.accept(routers.getSpec().getTemplate());
                        default -> {}
                    }
                })
                .toList();
    }

    /** What Pod Security calls "restricted", but for the routers' ports on their nodes. */
    @Test
    void podsMayDoNothingButTheirWork() {
        assertThat(templates()).hasSize(2).allSatisfy(template -> {
            assertThat(template.getSpec().getSecurityContext().getRunAsNonRoot())
                    .isTrue();
            assertThat(template.getSpec()
                            .getSecurityContext()
                            .getSeccompProfile()
                            .getType())
                    .isEqualTo("RuntimeDefault");
            assertThat(template.getSpec().getHostNetwork()).isNull();
            assertThat(template.getSpec().getContainers()).singleElement().satisfies(container -> {
                var context = container.getSecurityContext();
                assertThat(context.getReadOnlyRootFilesystem()).isTrue();
                assertThat(context.getAllowPrivilegeEscalation()).isFalse();
                assertThat(context.getCapabilities().getDrop()).containsExactly("ALL");
                assertThat(container.getResources().getRequests()).containsKeys("cpu", "memory");
                assertThat(container.getResources().getLimits()).containsOnlyKeys("memory");
            });
        });
    }

    @Test
    void everyVolumeIsMountedAndEveryMountHasOne() {
        assertThat(templates())
                .allSatisfy(template -> assertThat(template.getSpec().getVolumes())
                        .extracting(Volume::getName)
                        .containsExactlyInAnyOrderElementsOf(
                                template.getSpec().getContainers().getFirst().getVolumeMounts().stream()
                                        .map(VolumeMount::getName)
                                        .toList()));
    }

    @Test
    void nodesHaveTheZonesPorts() {
        Container router = templates().getLast().getSpec().getContainers().getFirst();
        assertThat(router.getPorts().stream().filter(port -> port.getHostPort() != null))
                .extracting(ContainerPort::getHostPort, ContainerPort::getContainerPort)
                .containsExactly(
                        org.assertj.core.groups.Tuple.tuple(443, RouterPods.HTTPS_PORT),
                        org.assertj.core.groups.Tuple.tuple(80, RouterPods.HTTP_PORT),
                        org.assertj.core.groups.Tuple.tuple(443, RouterPods.HTTP3_PORT));
    }

    @Test
    void selectorsFindThePodsOfTheirOwnPart() {
        Deployment masters = (Deployment) OBJECTS.get(1);
        DaemonSet routers = (DaemonSet) OBJECTS.get(2);
        Map<String, String> ofMasters = masters.getSpec().getSelector().getMatchLabels();
        Map<String, String> ofRouters = routers.getSpec().getSelector().getMatchLabels();
        assertThat(masters.getSpec().getTemplate().getMetadata().getLabels()).containsAllEntriesOf(ofMasters);
        assertThat(routers.getSpec().getTemplate().getMetadata().getLabels()).containsAllEntriesOf(ofRouters);
        assertThat(ofMasters).isNotEqualTo(ofRouters);
    }

    @Test
    void controlComponentsNeedMarkedNodesAndStorageServicesDoNot() {
        List<HasMetadata> all = new ArrayList<>(OBJECTS);
        all.addAll(VolumeManifests.onCluster(SETTINGS, "r/zone:1", new StorageSettings("/k", false), List.of()));

        assertThat(all)
                .filteredOn(object ->
                        Serialization.asJson(object).contains(ControlNodes.LABEL + "\",\"operator\":\"Exists"))
                .extracting(object -> object.getMetadata().getName())
                .containsExactly(Roles.MASTER, Roles.INGRESS, VolumeNames.CONTROLLER);
        assertThat(ControlNodes.restrict(all, "pool=trusted"))
                .map(Serialization::asJson)
                .filteredOn(json -> json.contains("\"pool\""))
                .hasSize(3)
                .allMatch(json -> json.contains(Labels.INVITED) && json.contains(ControlNodes.LABEL));
    }
}
