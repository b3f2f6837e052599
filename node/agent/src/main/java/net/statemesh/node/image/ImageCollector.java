// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.image;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.node.cri.ContainerRuntime;
import net.statemesh.node.cri.CriChannel;
import net.statemesh.node.cri.CriRuntime;
import net.statemesh.node.cri.ImageView;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes unused images while the disk that holds them is too full. One thread calls {@link #collect} periodically, and
 * image use is sampled only then.
 */
public final class ImageCollector {
    private static final Logger LOG = LoggerFactory.getLogger(ImageCollector.class);

    private final ContainerRuntime runtime;
    private final Clock clock;
    private final Map<String, Instant> lastUsed;

    public ImageCollector(ContainerRuntime runtime, Clock clock) {
        this(runtime, clock, new HashMap<>());
    }

    private ImageCollector(ContainerRuntime runtime, Clock clock, Map<String, Instant> lastUsed) {
        this.lastUsed = lastUsed;
        this.runtime = runtime;
        this.clock = clock;
    }

    /** Treats an operator's limit as the size of the disk. The caller keeps {@code lastUsed} between calls. */
    public static void collectWithin(Path socket, Map<String, Instant> lastUsed, long limitBytes, long usedBytes) {
        try (CriChannel channel = CriChannel.open(socket)) {
            ImageCollector collector = new ImageCollector(new CriRuntime(channel), Clock.systemUTC(), lastUsed);
            Instant now = collector.clock.instant();
            ImageCollection.toRemove(collector.inventory(now), limitBytes, usedBytes, now)
                    .forEach(collector::remove);
        }
    }

    public void collect() {
        Instant now = clock.instant();
        ImageCollection.Inventory inventory = inventory(now);
        for (String mountPoint : runtime.imageFileSystems()) {
            collect(inventory, mountPoint, now);
        }
    }

    private ImageCollection.Inventory inventory(Instant now) {
        Set<String> inUse = new HashSet<>(runtime.imagesInUse());
        runtime.sandboxImage().ifPresent(inUse::add);
        List<ImageView> images = runtime.images();
        var inventory = new ImageCollection.Inventory(images, inUse, lastUsed);
        images.forEach(image ->
                lastUsed.compute(image.id(), (_, known) -> known == null || inventory.isUsed(image) ? now : known));
        lastUsed.keySet().retainAll(images.stream().map(ImageView::id).toList());
        return inventory;
    }

    private void collect(ImageCollection.Inventory inventory, String mountPoint, Instant now) {
        try {
            FileStore disk = Files.getFileStore(Path.of(mountPoint));
            long used = disk.getTotalSpace() - disk.getUsableSpace();
            ImageCollection.toRemove(inventory, disk.getTotalSpace(), used, now).forEach(this::remove);
        } catch (IOException e) {
            LOG.warn("disk={} not measured: {}", mountPoint, String.valueOf(e.getMessage()));
        }
    }

    private void remove(ImageView image) {
        try {
            runtime.removeImage(image.id());
            LOG.info(
                    "image={} tags={} bytes={} removed to free disk space",
                    image.id(),
                    image.tags(),
                    image.sizeBytes());
        } catch (StateMeshException e) {
            LOG.warn("image={} not removed: {}", image.id(), e.sentence());
        }
    }
}
