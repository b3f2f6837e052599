// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.Reason;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ApplicationStatus;
import net.statemesh.api.application.ImageVolumes;
import net.statemesh.api.application.Mounts;
import net.statemesh.api.application.ReplicaStatus;
import net.statemesh.cli.application.ApplicationView;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.application.DeployListener;
import net.statemesh.cli.application.Statuses;
import net.statemesh.cli.client.ApiPaths;

/**
 * Tells the user about paths that an image declares with {@code VOLUME} and that would lose their data. An instance
 * shows each warning once, and is not thread-safe.
 */
final class ImageVolumeWarnings {
    private final Applications applications;
    private final DeployListener listener;
    private final Set<String> shown = new HashSet<>();

    ImageVolumeWarnings(Applications applications, DeployListener listener) {
        this.applications = applications;
        this.listener = listener;
    }

    /** For an image that this deploy built, whose volumes are known before anything is written. */
    void ofBuild(String name, List<String> declared, ApplicationSpec spec) {
        List<String> mounted = Stream.of(
                        spec.volumes().stream().map(Mounts.Volume::path),
                        spec.shared().stream().map(Mounts.Shared::path),
                        spec.scratch().stream().map(Mounts.Scratch::path))
                .flatMap(paths -> paths)
                .toList();
        ImageVolumes.warnings(declared, mounted).forEach(warning -> show(name, warning));
    }

    /**
     * For any image: only the node that pulled it knows its volumes, and reports them in events of the current
     * replicas.
     */
    void ofReplicas(ApplicationView application) {
        ApplicationStatus status = Statuses.status(application.object());
        Set<String> replicas = status.replicaStatuses().stream()
                .filter(replica -> Objects.equals(replica.revision(), status.revision()))
                .map(ReplicaStatus::name)
                .collect(Collectors.toSet());
        String selector = "?fieldSelector=" + ApiPaths.encode("reason=" + Reason.IMAGE_VOLUME_NOT_PERSISTENT);
        // A deploy token may not read events.
        applications.api().listIfAllowed(ApiPaths.events(applications.project()) + selector).stream()
                .filter(event ->
                        replicas.contains(event.at("/involvedObject/name").asText()))
                .forEach(event -> show(application.name(), event.path("message").asText()));
    }

    private void show(String name, String warning) {
        if (shown.add(name + warning)) {
            listener.progress("  ! " + name + ": " + warning
                    + " → to keep it, mount a volume there: --volume data:PATH:10Gi, or 'volumes' in the file");
        }
    }
}
