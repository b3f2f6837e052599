// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.registry;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import net.statemesh.api.access.ImageRepository;
import net.statemesh.images.RegistryStorage;
import net.statemesh.machine.AtomicFile;
import net.statemesh.zone.cache.ChangeHandler;

/** The requests to remove a project's unused images. Each machine records the last one that it has carried out. */
final class ImagePruning implements AutoCloseable {
    private static final String DONE = "pruned";

    /** A new or restored machine has no record, and must not apply an old request to images that it is copying. */
    private final Instant oldest = Instant.now().minus(Duration.ofMinutes(1));

    private final Path root;
    private final SharedIndexInformer<ConfigMap> requests;

    ImagePruning(KubernetesClient client, Path root, Runnable requested) {
        this.root = root;
        requests = client.configMaps()
                .inAnyNamespace()
                .withField("metadata.name", ImageRepository.PRUNE_REQUEST)
                .runnableInformer(0)
                .exceptionHandler((_, _) -> true);
        requests.addEventHandler(ChangeHandler.of(_ -> requested.run(), _ -> {}));
        var _ = requests.start();
    }

    /** Returns the request's UID, or an empty string. */
    static String lastRequest(Path root, String project) throws IOException {
        Path file = root.resolve(DONE, project);
        return Files.exists(file) ? Files.readString(file) : "";
    }

    List<ConfigMap> pending() throws IOException {
        List<ConfigMap> pending = new ArrayList<>();
        for (ConfigMap request : requests.getStore().list()) {
            ObjectMeta metadata = request.getMetadata();
            boolean isDone = lastRequest(root, metadata.getNamespace()).equals(metadata.getUid());
            if (!isDone && Instant.parse(metadata.getCreationTimestamp()).isAfter(oldest)) {
                pending.add(request);
            }
        }
        return pending;
    }

    /** @param used the images that workloads name, in contrast to those that are kept for a rollback */
    void carryOut(ConfigMap request, Set<String> used, Set<String> ofReleases) throws IOException {
        ObjectMeta metadata = request.getMetadata();
        boolean keepsReleases = !"true".equals(request.getData().get(ImageRepository.PRUNE_RELEASES));
        // The timestamp is rounded down to a second.
        Instant before = Instant.parse(metadata.getCreationTimestamp()).plusSeconds(1);
        new RegistryStorage(root)
                .prune(
                        metadata.getNamespace(),
                        image -> used.contains(image) || (keepsReleases && ofReleases.contains(image)),
                        before);
        AtomicFile.write(
                root.resolve(DONE, metadata.getNamespace()),
                metadata.getUid().getBytes(StandardCharsets.UTF_8),
                AtomicFile.OWNER_ONLY);
    }

    @Override
    public void close() {
        requests.stop();
    }
}
