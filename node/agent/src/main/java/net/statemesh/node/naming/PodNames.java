// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.naming;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.Optional;

/** Computes a pod's host name and FQDN (Kubernetes, DNS for Services and Pods). */
public final class PodNames {
    /** The maximum length of a DNS label. */
    private static final int MAX_HOST_NAME = 63;

    private static final String ZONE_DOMAIN = "cluster.local";

    private PodNames() {}

    /** Returns {@code spec.hostname} or else the pod's name, truncated to 63 characters. */
    public static String hostname(Pod pod) {
        String wanted = pod.getSpec().getHostname();
        String name = wanted == null || wanted.isEmpty() ? pod.getMetadata().getName() : wanted;
        String cut = name.length() <= MAX_HOST_NAME ? name : name.substring(0, MAX_HOST_NAME);
        return cut.replaceAll("[-.]+$", "");
    }

    /** Returns an FQDN such as {@code web.shop.project.svc.cluster.local}, if the pod has a {@code subdomain}. */
    public static Optional<String> fullName(Pod pod) {
        return Optional.ofNullable(pod.getSpec().getSubdomain())
                .filter(subdomain -> !subdomain.isEmpty())
                .map(subdomain -> String.join(
                        ".", hostname(pod), subdomain, pod.getMetadata().getNamespace(), "svc", ZONE_DOMAIN));
    }
}
