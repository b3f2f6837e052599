// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.pod;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.Sysctl;
import io.fabric8.kubernetes.api.model.Volume;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.SystemNames;
import net.statemesh.node.volume.Volumes;
import org.jspecify.annotations.Nullable;

/**
 * The reason why this node rejects or evicts a pod: it would escape its sandbox, needs something that the node lacks,
 * or exceeded a limit. The pod permanently gets the phase {@code Failed}.
 *
 * @param reason the machine-readable reason
 * @param message the explanation, such as the field and its accepted values
 */
record Refusal(String reason, String message) {
    private static final String SYSTEM_NAMESPACE = SystemNames.NAMESPACE;

    private static final List<String> HARMLESS_CAPABILITIES = List.of(
            "AUDIT_WRITE",
            "CHOWN",
            "DAC_OVERRIDE",
            "FOWNER",
            "FSETID",
            "KILL",
            "MKNOD",
            "NET_BIND_SERVICE",
            "SETFCAP",
            "SETGID",
            "SETPCAP",
            "SETUID",
            "SYS_CHROOT");

    /** These affect only the pod's own namespaces, as in the Pod Security Standard "baseline". */
    private static final List<String> HARMLESS_SYSCTLS = List.of(
            "kernel.shm_rmid_forced",
            "net.ipv4.ip_local_port_range",
            "net.ipv4.ip_local_reserved_ports",
            "net.ipv4.ip_unprivileged_port_start",
            "net.ipv4.ping_group_range",
            "net.ipv4.tcp_fin_timeout",
            "net.ipv4.tcp_keepalive_intvl",
            "net.ipv4.tcp_keepalive_probes",
            "net.ipv4.tcp_keepalive_time",
            "net.ipv4.tcp_syncookies");

    static Optional<Refusal> of(Pod pod) {
        return all(pod.getMetadata().getNamespace(), pod.getSpec()).findFirst();
    }

    /**
     * Checks the node-independent rules, and may omit violations after the first. The system namespace may use
     * hostPath, privileges and any sysctl, but no pod may use host namespaces or host ports.
     */
    static Stream<Refusal> all(String namespace, PodSpec spec) {
        boolean trusted = SYSTEM_NAMESPACE.equals(namespace);
        return Stream.of(
                        host(spec.getHostNetwork(), "hostNetwork"),
                        host(spec.getHostPID(), "hostPID"),
                        host(spec.getHostIPC(), "hostIPC"),
                        trusted ? Optional.<Refusal>empty() : podSecurity(spec.getSecurityContext()),
                        spec.getVolumes().stream()
                                .flatMap(v -> volume(v, trusted).stream())
                                .findFirst(),
                        spec.getContainers().stream()
                                .filter(c -> c.getRestartPolicy() != null)
                                .map(Refusal::ownRestartPolicy)
                                .findFirst(),
                        allContainers(spec)
                                .flatMap(c -> container(c, trusted).stream())
                                .findFirst())
                .flatMap(Optional::stream);
    }

    private static Refusal ownRestartPolicy(Container container) {
        return new Refusal(
                "FieldUnsupported",
                "spec.containers[" + container.getName() + "].restartPolicy is " + container.getRestartPolicy()
                        + "; accepted for init containers only. For the whole pod it is spec.restartPolicy.");
    }

    private static Stream<Container> allContainers(PodSpec spec) {
        return Stream.concat(spec.getInitContainers().stream(), spec.getContainers().stream());
    }

    private static Optional<Refusal> host(Boolean wanted, String field) {
        return Boolean.TRUE.equals(wanted)
                ? Optional.of(new Refusal(
                        "HostAccessForbidden",
                        "spec." + field + " is true; pods cannot share the node's namespaces. Remove the field."))
                : Optional.empty();
    }

    private static Optional<Refusal> podSecurity(@Nullable PodSecurityContext security) {
        if (security == null) {
            return Optional.empty();
        }
        Optional<String> unsafe = security.getSysctls().stream()
                .map(Sysctl::getName)
                .filter(name -> !HARMLESS_SYSCTLS.contains(name))
                .findFirst();
        if (unsafe.isPresent()) {
            return Optional.of(new Refusal(
                    "SysctlForbidden",
                    "spec.securityContext.sysctls has " + unsafe.get() + "; accepted: "
                            + String.join(", ", HARMLESS_SYSCTLS) + "."));
        }
        String seccomp = security.getSeccompProfile() == null
                ? "RuntimeDefault"
                : security.getSeccompProfile().getType();
        return "RuntimeDefault".equals(seccomp)
                ? Optional.empty()
                : Optional.of(new Refusal(
                        "SeccompForbidden",
                        "spec.securityContext.seccompProfile.type is " + seccomp + "; accepted: RuntimeDefault."));
    }

    private static Optional<Refusal> volume(Volume volume, boolean trusted) {
        String field = "spec.volumes[" + volume.getName() + "]";
        if (volume.getHostPath() != null && !trusted) {
            return Optional.of(new Refusal(
                    "HostPathForbidden",
                    field + ".hostPath is " + volume.getHostPath().getPath()
                            + "; hostPath volumes are allowed only in namespace " + SYSTEM_NAMESPACE
                            + ". Accepted: emptyDir, configMap, secret,"
                            + " projected, downwardAPI, persistentVolumeClaim."));
        }
        boolean known = Volumes.isWritable(volume)
                || volume.getConfigMap() != null
                || volume.getSecret() != null
                || volume.getProjected() != null
                || volume.getDownwardAPI() != null;
        return known
                ? Optional.empty()
                : Optional.of(new Refusal(
                        "VolumeUnsupported",
                        field + " has a source that this node cannot mount. Accepted: emptyDir, configMap, secret,"
                                + " projected, downwardAPI, persistentVolumeClaim."));
    }

    /** Rejects settings that weaken the sandbox, following the Pod Security Standard "baseline". */
    private static Optional<Refusal> confinement(String field, @Nullable SecurityContext security) {
        if (security == null) {
            return Optional.empty();
        }
        String seccomp = security.getSeccompProfile() == null
                ? "RuntimeDefault"
                : security.getSeccompProfile().getType();
        if (!"RuntimeDefault".equals(seccomp)) {
            return Optional.of(new Refusal(
                    "SeccompForbidden",
                    field + ".securityContext.seccompProfile.type is " + seccomp + "; accepted: RuntimeDefault."));
        }
        if (security.getProcMount() != null && !"Default".equals(security.getProcMount())) {
            return Optional.of(new Refusal(
                    "ProcMountForbidden",
                    field + ".securityContext.procMount is " + security.getProcMount() + "; accepted: Default."));
        }
        List<String> added = security.getCapabilities() == null
                ? List.of()
                : security.getCapabilities().getAdd();
        return added.stream()
                .filter(name -> !HARMLESS_CAPABILITIES.contains(name.replaceFirst("^CAP_", "")))
                .findFirst()
                .map(name -> new Refusal(
                        "CapabilityForbidden",
                        field + ".securityContext.capabilities.add has " + name + "; accepted: "
                                + String.join(", ", HARMLESS_CAPABILITIES) + "."));
    }

    private static Optional<Refusal> container(Container container, boolean trusted) {
        String field = "spec.containers[" + container.getName() + "]";
        var security = container.getSecurityContext();
        if (security != null && Boolean.TRUE.equals(security.getPrivileged()) && !trusted) {
            return Optional.of(new Refusal(
                    "PrivilegedForbidden",
                    field + ".securityContext.privileged is true; accepted only in namespace " + SYSTEM_NAMESPACE
                            + "."));
        }
        Optional<Refusal> unconfined = trusted ? Optional.empty() : confinement(field, security);
        if (unconfined.isPresent()) {
            return unconfined;
        }
        boolean hostPort = container.getPorts().stream().anyMatch(p -> p.getHostPort() != null && p.getHostPort() > 0);
        return hostPort
                ? Optional.of(new Refusal(
                        "HostPortForbidden",
                        field + ".ports has a hostPort; traffic enters through the ingress router."))
                : Optional.empty();
    }
}
