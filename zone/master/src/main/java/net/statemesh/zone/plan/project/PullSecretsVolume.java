// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.project;

import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.VolumeProjection;
import io.fabric8.kubernetes.api.model.VolumeProjectionBuilder;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Makes the kubelet wait for a pod's pull Secrets. If they are not in {@linkplain net.statemesh.api.KubeletCache its cache} in time, it
 * pulls without credentials, and the registry's refusal looks like that of a wrong password. The kubelet does wait for volumes, so the pod
 * gets a volume that refers to the Secrets but shows none of their content.
 */
public final class PullSecretsVolume {
    private static final String NAME = "statemesh-pull-secrets";

    /** Unlike {@code /run}, this folder is not covered by a workload's read-only volumes. */
    private static final String PATH = "/dev/" + NAME;

    /** A projection without items would show every key, so it selects one that pull Secrets do not have. */
    private static final String ABSENT_KEY = "statemesh-absent";

    /** A pod may name a pull Secret that cannot exist, such as {@code shop/login}. The kubelet would wait for that one forever. */
    private static final Pattern READABLE_NAME = Pattern.compile("[a-z0-9][-.a-z0-9]*");

    private PullSecretsVolume() {}

    /** Adds the volume to a new pod that has pull Secrets, unless its template was copied from a pod that has the volume. */
    public static Pod applyTo(Pod pod) {
        List<String> secrets = pod.getSpec().getImagePullSecrets().stream()
                .map(LocalObjectReference::getName)
                .filter(name -> name != null && READABLE_NAME.matcher(name).matches())
                .toList();
        if (secrets.isEmpty()
                || pod.getSpec().getVolumes().stream().anyMatch(volume -> NAME.equals(volume.getName()))) {
            return pod;
        }
        return pod.edit()
                .editSpec()
                .addNewVolume()
                .withName(NAME)
                .withNewProjected()
                .withSources(IntStream.range(0, secrets.size())
                        .mapToObj(index -> nothingOf(secrets.get(index), index))
                        .toList())
                .endProjected()
                .endVolume()
                // The kubelet ignores a volume that no container mounts.
                .editFirstContainer()
                .addNewVolumeMount()
                .withName(NAME)
                .withMountPath(PATH)
                .withReadOnly(true)
                .endVolumeMount()
                .endContainer()
                .endSpec()
                .build();
    }

    /** The source is optional, so neither the absent key nor a deleted Secret blocks the pod. Paths must be unique in a volume. */
    private static VolumeProjection nothingOf(String secret, int index) {
        return new VolumeProjectionBuilder()
                .withNewSecret()
                .withName(secret)
                .withOptional(true)
                .addNewItem()
                .withKey(ABSENT_KEY)
                .withPath(Integer.toString(index))
                .endItem()
                .endSecret()
                .build();
    }
}
