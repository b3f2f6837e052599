// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan;

import io.fabric8.kubernetes.api.model.ConfigMapProjectionBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.api.model.VolumeProjectionBuilder;

/**
 * Mounts a service account token at the standard path. The token expires, is bound to the pod and is rotated by the
 * kubelet, unlike the one that Kubernetes before 1.21 mounts.
 */
public final class AccountVolume {
    private static final String NAME = "account";
    private static final String PATH = "/var/run/secrets/kubernetes.io/serviceaccount";

    private static final long TOKEN_SECONDS = 3600;

    private AccountVolume() {}

    public static Volume build() {
        return new VolumeBuilder()
                .withName(NAME)
                .withNewProjected()
                .withSources(
                        new VolumeProjectionBuilder()
                                .withNewServiceAccountToken()
                                .withExpirationSeconds(TOKEN_SECONDS)
                                .withPath("token")
                                .endServiceAccountToken()
                                .build(),
                        new VolumeProjectionBuilder()
                                .withConfigMap(new ConfigMapProjectionBuilder()
                                        .withName("kube-root-ca.crt")
                                        .addNewItem()
                                        .withKey("ca.crt")
                                        .withPath("ca.crt")
                                        .endItem()
                                        .build())
                                .build())
                .endProjected()
                .build();
    }

    public static VolumeMount mount() {
        return new VolumeMountBuilder()
                .withName(NAME)
                .withMountPath(PATH)
                .withReadOnly(true)
                .build();
    }
}
