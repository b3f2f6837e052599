// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cluster.kubernetes;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.cluster.etcd.EtcdServer;
import net.statemesh.cluster.service.Service;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.Ipv4Range;

/**
 * The Kubernetes servers of a control machine.
 *
 * @param home the folder for their configuration and the audit log
 * @param pki the folder with {@code NAME.crt} and {@code NAME.key} of each identity
 * @param authority the name of the CA for clients, servers and kubelets
 */
public record KubernetesServers(Path binaries, Path home, Path pki, String authority) {
    /** The name of the service, and of its identity as a server and as a client of kubelets. */
    public static final String API_SERVER = "kube-apiserver";

    /** The name of the service and of its identity. */
    public static final String CONTROLLER_MANAGER = "kube-controller-manager";

    public static final String PROXY_AUTHORITY = "front-proxy-ca";
    public static final String PROXY_IDENTITY = "front-proxy-client";

    /** The key pair that signs service account tokens. */
    public static final String TOKEN_SIGNER = "service-accounts";

    /** The file in the PKI folder with the key that encrypts Secrets in etcd. */
    public static final String ENCRYPTION = "encryption.yaml";

    public static final int CONTROLLER_MANAGER_PORT = 10_257;

    /** Creates the encryption key of a new zone, unless it exists. */
    public void createEncryptionKey(SecureRandom random) throws IOException {
        if (Files.notExists(pki.resolve(ENCRYPTION))) {
            write(pki.resolve(ENCRYPTION), ApiServerFiles.encryption(random));
        }
    }

    /**
     * Writes the configuration of a server that listens on all addresses, and advertises its mesh address to pods and
     * nodes.
     */
    public Service apiServer(int port, String meshAddress, Ipv4Range services, List<String> extraFlags)
            throws IOException {
        Path admission = write(home.resolve("admission.yaml"), ApiServerFiles.ADMISSION);
        Path audit = write(home.resolve("audit-policy.yaml"), ApiServerFiles.AUDIT_POLICY);
        return service(
                        API_SERVER,
                        extraFlags,
                        "--secure-port=" + port,
                        "--advertise-address=" + meshAddress,
                        "--service-cluster-ip-range=" + services,
                        "--anonymous-auth=false",
                        "--client-ca-file=" + certificate(authority),
                        "--authorization-config=" + new AuthorizationFile(home).ensure(),
                        "--enable-admission-plugins=NodeRestriction,OwnerReferencesPermissionEnforcement,DenyServiceExternalIPs,EventRateLimit",
                        "--admission-control-config-file=" + admission,
                        "--allow-privileged=true",
                        "--etcd-servers=" + EtcdServer.clientUrl("127.0.0.1"),
                        "--etcd-cafile=" + certificate(EtcdServer.AUTHORITY),
                        "--etcd-certfile=" + certificate(EtcdServer.CLIENT_IDENTITY),
                        "--etcd-keyfile=" + key(EtcdServer.CLIENT_IDENTITY),
                        "--encryption-provider-config=" + pki.resolve(ENCRYPTION),
                        "--service-account-issuer=https://kubernetes.default.svc.cluster.local",
                        "--service-account-key-file=" + certificate(TOKEN_SIGNER),
                        "--service-account-signing-key-file=" + key(TOKEN_SIGNER),
                        "--service-account-extend-token-expiration=false",
                        "--kubelet-certificate-authority=" + certificate(authority),
                        "--kubelet-client-certificate=" + certificate(API_SERVER),
                        "--kubelet-client-key=" + key(API_SERVER),
                        "--kubelet-preferred-address-types=InternalIP",
                        "--enable-aggregator-routing=true",
                        "--proxy-client-cert-file=" + certificate(PROXY_IDENTITY),
                        "--proxy-client-key-file=" + key(PROXY_IDENTITY),
                        "--requestheader-client-ca-file=" + certificate(PROXY_AUTHORITY),
                        "--requestheader-allowed-names=" + PROXY_IDENTITY,
                        "--requestheader-username-headers=X-Remote-User",
                        "--requestheader-group-headers=X-Remote-Group",
                        "--requestheader-extra-headers-prefix=X-Remote-Extra-",
                        "--shutdown-watch-termination-grace-period=2s",
                        "--audit-policy-file=" + audit,
                        "--audit-log-path=" + home.resolve("audit.log"),
                        "--audit-log-maxsize=50",
                        "--audit-log-maxbackup=5")
                .reading(admission, audit, pki.resolve(ENCRYPTION));
    }

    /** It has no CA key: only the enrollment service issues certificates to nodes. */
    public Service controllerManager(Path kubeconfig, List<String> disabledControllers) {
        String controllers = Stream.concat(
                        Stream.of(
                                "certificatesigningrequest-approving-controller",
                                "certificatesigningrequest-signing-controller"),
                        disabledControllers.stream())
                .collect(Collectors.joining(",-", "*,-", ""));
        return service(
                CONTROLLER_MANAGER,
                List.of(),
                "--bind-address=127.0.0.1",
                "--secure-port=" + CONTROLLER_MANAGER_PORT,
                "--kubeconfig=" + kubeconfig,
                "--authentication-kubeconfig=" + kubeconfig,
                "--authorization-kubeconfig=" + kubeconfig,
                "--use-service-account-credentials=true",
                // At the default of 20, the endpoints of 10,000 Services would take a quarter of an hour.
                "--kube-api-qps=200",
                "--kube-api-burst=400",
                "--service-account-private-key-file=" + key(TOKEN_SIGNER),
                "--root-ca-file=" + certificate(authority),
                "--flex-volume-plugin-dir=" + home.resolve("volume-plugins"),
                "--controllers=" + controllers);
    }

    private Service service(String name, List<String> extraFlags, String... flags) {
        Stream<String> common = Stream.of(
                binaries.resolve(name).toString(),
                "--profiling=false",
                "--tls-cert-file=" + certificate(name),
                "--tls-private-key-file=" + key(name));
        return Service.of(
                        name,
                        "StateMesh zone: " + name,
                        Stream.concat(Stream.concat(common, Stream.of(flags)), extraFlags.stream())
                                .toList())
                .confinedTo(home);
    }

    private Path certificate(String identity) {
        return pki.resolve(identity + ".crt");
    }

    private Path key(String identity) {
        return pki.resolve(identity + ".key");
    }

    private static Path write(Path file, String text) throws IOException {
        AtomicFile.write(file, text.getBytes(StandardCharsets.UTF_8), AtomicFile.OWNER_ONLY);
        return file;
    }
}
