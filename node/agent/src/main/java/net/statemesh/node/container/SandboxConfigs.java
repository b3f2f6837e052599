// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.container;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodDNSConfig;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Sysctl;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.node.NodeErrors;
import net.statemesh.node.cri.Labels;
import net.statemesh.node.cri.wire.LinuxPodSandboxConfig;
import net.statemesh.node.cri.wire.LinuxSandboxSecurityContext;
import net.statemesh.node.cri.wire.PodSandboxConfig;
import net.statemesh.node.cri.wire.PodSandboxMetadata;
import net.statemesh.node.naming.PodNames;
import org.jspecify.annotations.Nullable;

/**
 * Builds the CRI configuration of a pod's sandbox. Sysctls and privileges are passed on unchecked; admission restricts
 * them outside the system namespace.
 */
public final class SandboxConfigs {
    /** The kernel's limit; see sethostname(2). */
    private static final int MAX_HOST_NAME = 64;

    private SandboxConfigs() {}

    /**
     * Builds the configuration for one attempt.
     *
     * @param cgroupParent the pod's cgroup, as a path below each hierarchy
     * @param resolver the DNS configuration, which the pod's own settings can extend or replace
     */
    public static PodSandboxConfig of(
            Pod pod, int attempt, String cgroupParent, String logDirectory, Resolver resolver) {
        PodSpec spec = pod.getSpec();
        LinuxSandboxSecurityContext security = LinuxSandboxSecurityContext.newBuilder()
                .setNamespaceOptions(SecurityContexts.namespaces(spec))
                .setSeccomp(SecurityContexts.seccomp(null))
                .setPrivileged(spec.getContainers().stream()
                        .anyMatch(c -> c.getSecurityContext() != null
                                && Boolean.TRUE.equals(c.getSecurityContext().getPrivileged())))
                .build();
        PodSandboxConfig.Builder config = PodSandboxConfig.newBuilder()
                .setMetadata(PodSandboxMetadata.newBuilder()
                        .setName(pod.getMetadata().getName())
                        .setNamespace(pod.getMetadata().getNamespace())
                        .setUid(pod.getMetadata().getUid())
                        .setAttempt(attempt))
                .setHostname(hostname(pod))
                .setLogDirectory(logDirectory)
                .putAllLabels(labels(pod))
                .setLinux(LinuxPodSandboxConfig.newBuilder()
                        .setCgroupParent(cgroupParent)
                        .putAllSysctls(sysctls(spec.getSecurityContext()))
                        .setSecurityContext(security));
        return config.setDnsConfig(DnsConfigs.of(
                        "None".equals(spec.getDnsPolicy()) ? Resolver.NONE : resolver,
                        Objects.requireNonNullElseGet(spec.getDnsConfig(), PodDNSConfig::new)))
                .build();
    }

    private static String hostname(Pod pod) {
        String full = Boolean.TRUE.equals(pod.getSpec().getSetHostnameAsFQDN())
                ? PodNames.fullName(pod).orElse("")
                : "";
        if (full.length() > MAX_HOST_NAME) {
            throw new StateMeshException(
                    NodeErrors.POD_REFUSED,
                    "setHostnameAsFQDN is true and the full name " + full + " has " + full.length()
                            + " characters; accepted: at most " + MAX_HOST_NAME + ".");
        }
        return full.isEmpty() ? PodNames.hostname(pod) : full;
    }

    private static Map<String, String> sysctls(@Nullable PodSecurityContext security) {
        return security == null
                ? Map.of()
                : security.getSysctls().stream().collect(Collectors.toMap(Sysctl::getName, Sysctl::getValue));
    }

    static Map<String, String> labels(Pod pod) {
        return Map.of(
                Labels.POD_NAME, pod.getMetadata().getName(),
                Labels.POD_NAMESPACE, pod.getMetadata().getNamespace(),
                Labels.POD_UID, pod.getMetadata().getUid());
    }
}
