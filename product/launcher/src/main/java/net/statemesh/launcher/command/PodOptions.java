// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.component.Product;
import net.statemesh.launcher.image.ImagePush;
import net.statemesh.launcher.image.ProductImage;
import net.statemesh.launcher.program.Programs;
import net.statemesh.zone.install.ControlNodes;
import net.statemesh.zone.install.FormerInvitations;
import net.statemesh.zone.install.StorageSettings;
import net.statemesh.zone.install.VolumeManifests;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;

/** Whether masters and routers run as pods, and of which image. */
final class PodOptions {
    /** One of the two, or neither. */
    @ArgGroup
    private @Nullable Choice choice;

    @Option(
            names = "--control-nodes",
            paramLabel = "SELECTOR",
            description =
                    "Label selector for the trusted nodes that may run masters, routers and the volume controller (default: all present nodes).")
    private String controlNodes = "";

    private static final class Choice {
        @Option(
                names = "--image",
                paramLabel = "REF",
                description = "Existing image for masters and routers (default: build one and push it to --registry).")
        private String image = "";

        @Option(
                names = "--outside",
                description = "Install no pods, because masters and routers run outside the cluster.")
        private boolean outside;
    }

    private boolean isOutside() {
        return choice != null && choice.outside;
    }

    /** What is installed for them; empty for a zone whose masters and routers run outside. */
    List<HasMetadata> objects(ZoneSettings settings, Optional<StorageSettings> storage, List<StorageClass> classes) {
        if (isOutside() && storage.isPresent()) {
            throw new StateMeshException(
                    LauncherErrors.BAD_OPTION,
                    "--storage needs pods, and --outside installs none.",
                    "omit one of them");
        }
        if (!ZoneSettings.isNodeSelector(controlNodes)) {
            throw new StateMeshException(
                    LauncherErrors.BAD_OPTION,
                    "--control-nodes is '" + controlNodes + "', which is not a label selector.",
                    "use KEY, !KEY, KEY=VALUE or KEY!=VALUE, separated by commas");
        }
        if (isOutside()) {
            return List.of();
        }
        String image = image(settings);
        List<HasMetadata> all = new ArrayList<>(Programs.pods(settings, image));
        storage.ifPresent(wanted -> all.addAll(VolumeManifests.onCluster(settings, image, wanted, classes)));
        return controlNodes.isEmpty() ? all : ControlNodes.restrict(all, controlNodes);
    }

    /**
     * Returns the nodes that the installation has to mark as trusted. It fails if no node could run the components,
     * which would remove every router of a running zone.
     */
    List<String> nodesToMark(KubernetesClient client) {
        if (isOutside()) {
            return List.of();
        }
        // An invited node can change the labels by which it would be chosen.
        boolean hasInvited = new FormerInvitations(client).wereIssued();
        List<String> unmarked = hasInvited ? List.of() : ControlNodes.find(client, controlNodes, false);
        if (!unmarked.isEmpty()
                || !ControlNodes.find(client, controlNodes, true).isEmpty()) {
            return unmarked;
        }
        if (hasInvited) {
            throw new StateMeshException(
                    LauncherErrors.BAD_OPTION,
                    "this zone has invited machines, and no node for masters and routers is marked as trusted; nothing was changed.",
                    "for each of your own nodes: kubectl label node NAME " + ControlNodes.LABEL + "=true");
        }
        if (!controlNodes.isEmpty()) {
            throw new StateMeshException(
                    LauncherErrors.BAD_OPTION,
                    "--control-nodes is '" + controlNodes + "', which matches no node; nothing was changed.",
                    "kubectl get nodes --show-labels");
        }
        return List.of();
    }

    private String image(ZoneSettings settings) {
        if (choice != null) {
            return choice.image;
        }
        if (settings.registry().isEmpty()) {
            throw new StateMeshException(
                    LauncherErrors.NO_IMAGE,
                    "masters and routers need an image, and the zone has no registry for it.",
                    "--registry HOST:PORT pushes it there",
                    "--image REF uses an existing image; statemesh zone image builds one",
                    "--outside installs no pods");
        }
        return settings.registry() + "/" + new ProductImage(Product.running()).reference();
    }

    /** Brings the image to the zone's registry, unless it is there or somebody else has brought one. */
    void push(ZoneSettings settings, Path kubeconfig, Consumer<String> progress) {
        if (choice == null) {
            new ImagePush(settings.registry(), kubeconfig).ensure(new ProductImage(Product.running()), progress);
        }
    }
}
