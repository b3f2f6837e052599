// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.install;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import java.util.List;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.volume.VolumeNames;
import org.junit.jupiter.api.Test;

class VolumeManifestsTest {
    private static <T> List<T> made(Class<T> kind, String nodes, List<StorageClass> present) {
        return VolumeManifests.onCluster(
                        new ZoneSettings("prod", "example.net", 443, 80, "", nodes),
                        "image",
                        new StorageSettings("/var/lib/kubelet", false),
                        present)
                .stream()
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    /** Before Kubernetes 1.26, a second default makes the API server refuse every claim without a class. */
    @Test
    void classesOfTheClusterKeepNameAndDefault() {
        StorageClass theirs = new StorageClassBuilder()
                .withNewMetadata()
                .withName("standard")
                .addToAnnotations(VolumeNames.DEFAULT_CLASS, "true")
                .endMetadata()
                .withProvisioner("rbd.csi.ceph.com")
                .build();

        List<StorageClass> ours = made(StorageClass.class, "", List.of(theirs));

        assertThat(ours)
                .extracting(each -> each.getMetadata().getName())
                .containsExactly("statemesh-standard", "two-copies", "fast");
        assertThat(ours).noneMatch(each -> each.getMetadata().getAnnotations().containsValue("true"));
        assertThat(made(StorageClass.class, "", ours).getFirst().getMetadata().getName())
                .isEqualTo("statemesh-standard");
    }

    @Test
    void privilegedPodsRunOnlyOnTheNodesOfTheZone() {
        PodSpec pod = made(DaemonSet.class, "zone=prod,disk!=slow,big,!spot", List.of())
                .getFirst()
                .getSpec()
                .getTemplate()
                .getSpec();

        assertThat(pod.getAffinity()
                        .getNodeAffinity()
                        .getRequiredDuringSchedulingIgnoredDuringExecution()
                        .getNodeSelectorTerms()
                        .getFirst()
                        .getMatchExpressions())
                .extracting(each -> each.getKey() + " " + each.getOperator() + " " + each.getValues())
                .containsExactly("zone In [prod]", "disk NotIn [slow]", "big Exists []", "spot DoesNotExist []");
    }
}
