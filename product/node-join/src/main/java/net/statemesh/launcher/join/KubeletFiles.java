// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import net.statemesh.images.PauseImage;
import net.statemesh.launcher.containerd.ContainerdPaths;
import net.statemesh.launcher.invitation.Invitation;

/** The configuration of a kubelet and of a containerd that is the zone's alone, so that one of Docker's stays as it is. Pure. */
final class KubeletFiles {
    static final Path SOCKET = ContainerdPaths.SOCKET;
    static final Path CREDENTIALS = Places.DATA.resolve("kubelet/pki/kubelet-client-current.pem");
    static final Path BOOTSTRAP = Places.KUBERNETES.resolve("bootstrap.kubeconfig");
    static final Path PLUGINS = Path.of("/opt/cni/bin");
    static final String PAUSE_IMAGE = "localhost/" + PauseImage.REFERENCE;

    private static final Path CONFIG = Places.KUBERNETES.resolve("kubelet.yaml");
    private static final Path REGISTRIES = Places.KUBERNETES.resolve("registries");
    /** Before 1.24 a kubelet speaks to Docker unless told; later ones refuse to be told. */
    private static final int WITHOUT_DOCKER_MINOR = 24;
    /** Since 1.29 a kubelet learns from containerd which image it must keep. */
    private static final int PINNED_IMAGES_MINOR = 29;

    private KubeletFiles() {}

    /** @param unprivileged whether root lacks CAP_SYS_RESOURCE, as on machines that are containers themselves */
    static Map<Path, String> containerd(String registry, boolean unprivileged) {
        Map<Path, String> files = new LinkedHashMap<>();
        if (!registry.isEmpty()) {
            // containerd 1.6 refuses a file without the table
            files.put(REGISTRIES.resolve(registry).resolve("hosts.toml"), """
                    server = "https://%s"
                    capabilities = ["pull", "resolve"]
                    ca = "%s"
                    client = "%s"
                    [host]
                    """.formatted(
                            registry, Places.AUTHORITY, CREDENTIALS));
        }
        files.put(Places.KUBERNETES.resolve("containerd.toml"), """
                version = 2
                root = "%1$s"
                state = "%2$s"
                [grpc]
                  address = "%3$s"
                [plugins."io.containerd.internal.v1.opt"]
                  path = "%1$s/opt"
                [plugins."io.containerd.grpc.v1.cri"]
                  sandbox_image = "%4$s"
                  restrict_oom_score_adj = %5$s
                  netns_mounts_under_state_dir = true
                [plugins."io.containerd.grpc.v1.cri".cni]
                  bin_dir = "%6$s"
                  conf_dir = "/etc/cni/net.d"
                [plugins."io.containerd.grpc.v1.cri".registry]
                  config_path = "%7$s"
                [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
                  runtime_type = "io.containerd.runc.v2"
                [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc.options]
                  SystemdCgroup = true
                """.formatted(
                        Places.DATA.resolve("containerd"),
                        SOCKET.getParent(),
                        SOCKET,
                        PAUSE_IMAGE,
                        unprivileged,
                        PLUGINS,
                        REGISTRIES));
        return files;
    }

    /**
     * In the order in which they are written: the last one lets the unit start.
     *
     * @param minor of the kubelet's version
     * @param resolver the resolv.conf for pods
     */
    static Map<Path, String> kubelet(Applicant applicant, int minor, Path resolver) {
        Map<Path, String> files = new LinkedHashMap<>();
        files.put(BOOTSTRAP, bootstrap(applicant.invitation()));
        files.put(CONFIG, config(applicant.invitation(), resolver));
        files.put(
                Places.KUBERNETES.resolve("kubelet.env"),
                "OPTIONS=\"" + String.join(" ", options(applicant, minor)) + "\"\n");
        return files;
    }

    private static List<String> options(Applicant applicant, int minor) {
        List<String> options = new ArrayList<>(List.of(
                "--config=" + CONFIG,
                "--bootstrap-kubeconfig=" + BOOTSTRAP,
                "--kubeconfig=" + Places.DATA.resolve("kubelet/kubeconfig"),
                "--cert-dir=" + CREDENTIALS.getParent(),
                "--container-runtime-endpoint=unix://" + SOCKET,
                "--hostname-override=" + applicant.name(),
                "--node-labels=" + String.join(",", applicant.labelTerms())));
        if (applicant.address() != null) {
            options.add("--node-ip=" + applicant.address());
        }
        if (minor < WITHOUT_DOCKER_MINOR) {
            options.add("--container-runtime=remote");
        }
        if (minor < PINNED_IMAGES_MINOR) {
            options.add("--pod-infra-container-image=" + PAUSE_IMAGE);
        }
        return options;
    }

    private static String config(Invitation invitation, Path resolver) {
        String nameServers =
                invitation.clusterDns().stream().map("\"%s\""::formatted).collect(Collectors.joining(", "));
        return """
                apiVersion: kubelet.config.k8s.io/v1beta1
                kind: KubeletConfiguration
                authentication: {anonymous: {enabled: false}, webhook: {enabled: true}, x509: {clientCAFile: %s}}
                authorization: {mode: Webhook}
                rotateCertificates: true
                serverTLSBootstrap: %s
                cgroupDriver: systemd
                failSwapOn: false
                podPidsLimit: 4096
                clusterDomain: cluster.local
                clusterDNS: [%s]
                resolvConf: %s
                """.formatted(Places.AUTHORITY, invitation.signedKubelets(), nameServers, resolver);
    }

    private static String bootstrap(Invitation invitation) {
        return """
                apiVersion: v1
                kind: Config
                clusters: [{name: zone, cluster: {server: "%s", certificate-authority: %s}}]
                users: [{name: invited, user: {token: "%s"}}]
                contexts: [{name: zone, context: {cluster: zone, user: invited}}]
                current-context: zone
                """.formatted(
                invitation.apiServer(), Places.AUTHORITY, invitation.token().revealed());
    }
}
