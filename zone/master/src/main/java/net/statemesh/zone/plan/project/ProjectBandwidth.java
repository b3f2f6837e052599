// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.project;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.Quantities;
import net.statemesh.api.project.ProjectSpec;
import org.jspecify.annotations.Nullable;

/** Applies a project's bandwidth quota to pods through the bandwidth annotations. */
public final class ProjectBandwidth {
    private static final List<String> ANNOTATIONS =
            List.of("kubernetes.io/egress-bandwidth", "kubernetes.io/ingress-bandwidth");

    private ProjectBandwidth() {}

    /** Caps a new pod's bandwidth, and keeps a lower value of its own. */
    public static Pod held(Pod pod, @Nullable ProjectSpec project) {
        Quantity most = project == null || project.quota() == null
                ? null
                : project.quota().bandwidth();
        if (most == null) {
            return pod;
        }
        Map<String, String> annotations = new LinkedHashMap<>(ObjectMetadata.annotations(pod));
        ANNOTATIONS.forEach(
                name -> annotations.merge(name, most.toString(), (own, quota) -> isAbove(own, most) ? quota : own));
        return pod.edit()
                .editMetadata()
                .withAnnotations(annotations)
                .endMetadata()
                .build();
    }

    private static boolean isAbove(String own, Quantity most) {
        try {
            return Quantities.count(new Quantity(own)) > Quantities.count(most);
        } catch (IllegalArgumentException | ArithmeticException _) {
            return true;
        }
    }
}
