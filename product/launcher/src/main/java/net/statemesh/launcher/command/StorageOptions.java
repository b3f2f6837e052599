// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.zone.install.OwnVolumes;
import net.statemesh.zone.install.StorageSettings;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;

/** Whether a cluster gets StateMesh's own storage, and how. */
final class StorageOptions {
    @ArgGroup(exclusive = false)
    private @Nullable Choice choice;

    private static final class Choice {
        @Option(
                names = "--storage",
                required = true,
                description =
                        "Provide replicated volumes on the nodes' disks. This runs a privileged pod on each node.")
        private boolean isWanted;

        @Option(
                names = "--kubelet-folder",
                paramLabel = "DIR",
                description = "With --storage: the kubelets' --root-dir (default: "
                        + StorageSettings.USUAL_KUBELET_FOLDER + ").")
        private Path kubeletFolder = Path.of(StorageSettings.USUAL_KUBELET_FOLDER);

        @Option(
                names = "--near-buckets",
                description = "With --storage: allow backup buckets on private addresses and without TLS.")
        private boolean nearBuckets;
    }

    Optional<StorageSettings> settings() {
        if (choice == null || !choice.isWanted) {
            return Optional.empty();
        }
        if (!choice.kubeletFolder.isAbsolute()) {
            throw new StateMeshException(
                    LauncherErrors.BAD_OPTION,
                    "--kubelet-folder is '" + choice.kubeletFolder + "'.",
                    "it must be an absolute path, such as " + StorageSettings.USUAL_KUBELET_FOLDER);
        }
        return Optional.of(new StorageSettings(choice.kubeletFolder.toString(), choice.nearBuckets));
    }

    /** The cluster's classes, as far as they matter. Refuses to take storage away from under volumes, whose keys would go with it. */
    List<StorageClass> classesOf(KubernetesClient client) {
        if (settings().isPresent()) {
            return client.resources(StorageClass.class).list().getItems();
        }
        List<String> volumes = new OwnVolumes(client).spoken();
        if (!volumes.isEmpty()) {
            throw new StateMeshException(
                    LauncherErrors.ZONE_IN_USE,
                    "without --storage these volumes would be lost; nothing was changed.",
                    volumes,
                    List.of("give --storage again"));
        }
        return List.of();
    }
}
