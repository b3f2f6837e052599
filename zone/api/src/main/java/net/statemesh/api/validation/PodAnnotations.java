// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.validation;

import java.util.List;
import java.util.regex.Pattern;
import net.statemesh.api.Annotations;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ImagePins;
import net.statemesh.api.application.ImageVolumes;

/**
 * The annotations that customers may put on pods. Kubelets, container runtimes and network plugins take instructions
 * from annotations, so in their domains only the listed keys are allowed. Keys in other domains, such as
 * {@code checksum/config}, are the customer's own. Zones with the embedded API server do not apply this rule.
 */
public final class PodAnnotations {
    /** Matches the keys in those domains. The expression is valid in both Java and RE2. */
    public static final String RESERVED =
            "^(([^/]*[.])?(kubernetes[.]io|k8s[.]io|statemesh[.]net|cncf[.]io|containerd[.]io|cri-o[.]io|nri[.]io|cilium[.]io|projectcalico[.]org)/"
                    + "|(io[.](kubernetes|containerd|katacontainers|cilium)|org[.]systemd|run[.]oci|dev[.]gvisor)[.]).*$";

    public static final List<String> ALLOWED = List.of(
            "kubernetes.io/ingress-bandwidth",
            "kubernetes.io/egress-bandwidth",
            "kubernetes.io/description",
            "kubernetes.io/change-cause",
            "kubectl.kubernetes.io/default-container",
            "kubectl.kubernetes.io/default-logs-container",
            "kubectl.kubernetes.io/restartedAt",
            "controller.kubernetes.io/pod-deletion-cost",
            "cluster-autoscaler.kubernetes.io/safe-to-evict",
            Annotations.GPUS,
            Annotations.GANG_SIZE,
            Annotations.GANG_TIMEOUT_SECONDS);

    public static final String ACCEPTED = "a key in your own domain, or one of " + String.join(", ", ALLOWED);

    private static final Pattern RESERVED_KEY = Pattern.compile(RESERVED);

    private PodAnnotations() {}

    /** Returns a violation for each annotation of an application that is not allowed. */
    public static List<Violation> check(ApplicationSpec spec) {
        return spec.annotations().keySet().stream()
                .filter(key -> RESERVED_KEY.matcher(key).matches() && !ALLOWED.contains(key))
                .filter(key -> !key.startsWith(ImagePins.PULL) && !key.equals(ImageVolumes.DISPOSABLE))
                .sorted()
                .map(key -> new Violation("spec.annotations", key, ACCEPTED))
                .toList();
    }
}
