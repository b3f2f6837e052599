// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.project;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;

/**
 * The zone setting that gives new pods on a dedicated cluster a user namespace, so that root in a container is an
 * unprivileged user on the node.
 */
public final class UserNamespaces {
    private static final String SETTING = "userNamespaces";

    private UserNamespaces() {}

    /**
     * Overrides the pod's own choice. Every value but {@code false} turns the setting on, so a mistyped one does not
     * remove the guard.
     */
    public static Pod applyTo(Pod pod, List<ConfigMap> settings) {
        boolean required = settings.stream()
                .anyMatch(map -> !map.getData().getOrDefault(SETTING, "false").equals("false"));
        return required ? pod.edit().editSpec().withHostUsers(false).endSpec().build() : pod;
    }
}
