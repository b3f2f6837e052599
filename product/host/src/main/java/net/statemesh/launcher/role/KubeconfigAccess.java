// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.role;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.api.access.ClientKey;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.identity.PodAccount;
import net.statemesh.launcher.LauncherErrors;

/** Reads the kubeconfig of any cluster. */
public final class KubeconfigAccess {
    private KubeconfigAccess() {}

    /** What {@code --kubeconfig} names; without it, the account of the pod that this process is in. */
    public static Config of(RoleOptions options) {
        return options.text("--kubeconfig") == null ? PodAccount.access() : read(options.file("--kubeconfig"));
    }

    public static KubernetesClient client(RoleOptions options) {
        return new KubernetesClientBuilder().withConfig(of(options)).build();
    }

    /** {@link LauncherErrors#BAD_OPTION} naming the file when it cannot be used. */
    public static Config read(Path kubeconfig) {
        try {
            if (!Files.isReadable(kubeconfig)) {
                throw new IOException("there is no such file, or it may not be read");
            }
            return ClientKey.withAlgorithm(Config.fromKubeconfig(kubeconfig.toFile()));
        } catch (IOException | RuntimeException e) {
            throw new StateMeshException(
                    LauncherErrors.BAD_OPTION,
                    "--kubeconfig '" + kubeconfig + "' cannot be used.",
                    List.of(String.valueOf(e.getMessage()), "accepted: a kubeconfig with a current context"),
                    List.of());
        }
    }
}
