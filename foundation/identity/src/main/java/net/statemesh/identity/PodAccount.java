// SPDX-License-Identifier: Apache-2.0
package net.statemesh.identity;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import net.statemesh.api.error.StateMeshException;

/**
 * Configures a Kubernetes client with the service account of the current pod. See "Accessing the Kubernetes API from a
 * Pod" in the Kubernetes documentation.
 */
public final class PodAccount {
    private static final Path FOLDER = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");
    private static final String HOST = "KUBERNETES_SERVICE_HOST";
    private static final String PORT = "KUBERNETES_SERVICE_PORT";

    private PodAccount() {}

    /** Returns the configuration, or fails with {@link IdentityErrors#NO_POD} outside a pod. */
    public static Config access() {
        return access(System.getenv(), FOLDER);
    }

    static Config access(Map<String, String> environment, Path folder) {
        String host = environment.get(HOST);
        String port = environment.get(PORT);
        Path token = folder.resolve("token");
        if (host == null || port == null || !Files.isReadable(token)) {
            throw new StateMeshException(
                    IdentityErrors.NO_POD,
                    "this process does not run in a pod with a service account.",
                    List.of(HOST + " is " + (host == null ? "not set" : host), token + " is needed, too"),
                    List.of("give a kubeconfig", "or set automountServiceAccountToken: true in the pod"));
        }
        return new ConfigBuilder(Config.empty())
                .withMasterUrl("https://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port)
                .withCaCertFile(folder.resolve("ca.crt").toString())
                .withOauthTokenProvider(() -> read(token))
                .withNamespace("default")
                .build();
    }

    /** Runs for each request, because the kubelet rotates the token. */
    private static String read(Path token) {
        try {
            return Files.readString(token).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
