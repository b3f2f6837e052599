// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import io.fabric8.kubernetes.api.model.Quantity;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ImageVolumes;
import net.statemesh.api.application.Mounts;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.application.RolloutErrors;
import net.statemesh.cli.compose.Names;

/** Gives a volume to each path that an image declares with {@code VOLUME}. Pure. */
final class DeclaredVolumes {
    static final String SIZE = "2Gi";

    private DeclaredVolumes() {}

    /** Throws if the application cannot have a volume. */
    static ApplicationSpec added(String name, ApplicationSpec spec, List<String> declared) {
        List<String> paths = ImageVolumes.uncovered(declared, ImageVolumes.covered(spec));
        if (paths.isEmpty()) {
            return spec;
        }
        if (spec.replicas() > 1 || spec.autoscaling() != null || spec.canaryPercent() != null) {
            throw refusal(
                    name,
                    paths,
                    "A volume needs a single replica, without autoscaling or a canary.",
                    "to keep the data, run one replica, or mount a file system: --shared NAME:" + paths.getFirst());
        }
        List<Mounts.Volume> volumes = new ArrayList<>(spec.volumes());
        for (String path : paths) {
            // The paths are sorted, so a volume for a folder above this one has been added by now.
            if (volumes.stream().noneMatch(volume -> path.startsWith(volume.path() + "/"))) {
                volumes.add(new Mounts.Volume(Names.volume(path), path, new Quantity(SIZE), null, false));
            }
        }
        return spec.toBuilder().volumes(volumes).build();
    }

    /** For a manifest, whose author decides what it mounts. */
    static void require(String name, ApplicationSpec spec, List<String> declared) {
        List<String> paths = ImageVolumes.uncovered(declared, ImageVolumes.covered(spec));
        if (!paths.isEmpty()) {
            throw refusal(
                    name,
                    paths,
                    "The manifest mounts nothing there.",
                    "to keep the data, add the path to spec.volumes");
        }
    }

    private static StateMeshException refusal(String name, List<String> paths, String why, String remedy) {
        return new StateMeshException(
                RolloutErrors.NOT_ACCEPTED,
                "'" + name + "' cannot be accepted: " + ImageVolumes.sentence(paths) + ".",
                List.of(why),
                List.of(
                        remedy,
                        "if the data need not last, mount a scratch folder: 'scratch' in a manifest, or 'tmpfs' in a compose file",
                        "--scratch " + paths.getFirst() + ":1Gi, or --disposable " + paths.getFirst()
                                + " to see the image's own files there"));
    }
}
