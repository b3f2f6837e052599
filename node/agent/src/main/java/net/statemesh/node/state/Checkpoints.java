// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.state;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.machine.Json;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Saves this node's pods to disk, so that an agent can resume them while the API server is unavailable. */
public final class Checkpoints {
    private static final Logger LOG = LoggerFactory.getLogger(Checkpoints.class);

    private final PodPaths paths;

    public Checkpoints(PodPaths paths) {
        this.paths = paths;
    }

    /** Replaces a pod's checkpoint, which is later deleted with the pod's folder. */
    public void save(Pod pod) {
        String uid = pod.getMetadata().getUid();
        PrivateFiles.directory(paths.pod(uid));
        PrivateFiles.replace(paths.checkpoint(uid), Json.bytes(pod));
    }

    /** Loads all readable checkpoints. Other pods are recovered when the API server is available again. */
    public List<Pod> load() {
        List<Pod> pods = new ArrayList<>();
        try (Stream<Path> folders = Files.list(PrivateFiles.directory(paths.pods()))) {
            for (Path folder : folders.toList()) {
                Path file = paths.checkpoint(folder.getFileName().toString());
                try {
                    if (Files.exists(file)) {
                        pods.add(Json.standard().readValue(file.toFile(), Pod.class));
                    }
                } catch (IOException e) {
                    LOG.warn("checkpoint={} not read: {}", file, String.valueOf(e.getMessage()));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return pods;
    }
}
