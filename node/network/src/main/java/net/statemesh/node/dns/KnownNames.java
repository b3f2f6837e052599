// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.dns;

import com.fasterxml.jackson.core.type.TypeReference;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import net.statemesh.daemon.Daemon;
import net.statemesh.datapath.changes.Delta;
import net.statemesh.dns.ServiceNames;
import net.statemesh.dns.ZoneNames;
import net.statemesh.machine.Json;
import net.statemesh.machine.Parts;
import net.statemesh.node.kube.LostNodes;
import net.statemesh.node.kube.NodeApi;
import net.statemesh.node.kube.PerService;
import net.statemesh.node.state.PrivateFiles;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the zone's DNS names up to date from the API. They are saved to disk, so that an agent that starts while the
 * API server is unavailable can still resolve them. It is thread-safe, and applies changes in the background.
 */
public final class KnownNames implements NodeApi.ServicesListener, NodeApi.NodesListener, AutoCloseable {
    /** The pause between updates, which batches changes. */
    private static final Duration BATCH_PAUSE = Duration.ofMillis(10);

    private static final Duration SAVING = Duration.ofSeconds(5);

    /** The file is written as a whole, so a large zone saves it less often. */
    private static final Duration SAVING_PER_SERVICE = Duration.ofMillis(5);

    private static final Logger LOG = LoggerFactory.getLogger(KnownNames.class);

    private record Seen(Supplier<List<Service>> services, Supplier<List<EndpointSlice>> slices) {}

    private final Path file;
    private final Semaphore changeSignal = new Semaphore(0);
    private final Parts parts = new Parts();
    private volatile @Nullable Seen seen;
    private volatile Set<String> lostNodes = Set.of();

    /** Only the thread that runs {@code learn} uses this. */
    private final PerService<ServiceNames> read =
            new PerService<>((service, own) -> ServicesRead.of(service, own, lostNodes));

    private volatile ZoneNames names = ZoneNames.NONE;

    /** Whether the names come from the API and no longer from the file. */
    private boolean isLive;

    private final AtomicBoolean isUnsaved = new AtomicBoolean();

    /** Loads the names from {@code file}, and saves later changes there. */
    public KnownNames(Path file) {
        this.file = file;
        load();
        parts.keep(Daemon.start("names", Set.of(), this::learn));
        parts.keep(Daemon.start("names-saver", Set.of(IOException.class), this::save));
    }

    List<ServiceNames> all() {
        return names.all();
    }

    /** Returns the current names, or {@link ZoneNames#NONE} if none were loaded yet. */
    ZoneNames now() {
        return names;
    }

    @Override
    public void services(Supplier<List<Service>> all, Supplier<List<EndpointSlice>> slices) {
        seen = new Seen(all, slices);
        changeSignal.release();
    }

    @Override
    public void nodes(List<Node> all) {
        Set<String> lost = LostNodes.of(all);
        if (!lost.equals(lostNodes)) {
            lostNodes = lost;
            changeSignal.release();
        }
    }

    @Override
    public void close() {
        parts.close();
        try {
            save();
        } catch (IOException e) {
            LOG.warn("{} is not up to date: {}", file, e.getMessage());
        }
    }

    private Duration learn() throws InterruptedException {
        changeSignal.acquire();
        changeSignal.drainPermits();
        Seen latest = seen;
        if (latest != null) {
            Delta<ServiceNames> delta = read.update(latest.services(), latest.slices(), lostNodes);
            if (!isLive) {
                names = ZoneNames.of(delta.added());
                isLive = true;
                isUnsaved.set(true);
            } else if (!delta.isEmpty()) {
                names.replace(delta.removed(), delta.added());
                isUnsaved.set(true);
            }
        }
        return BATCH_PAUSE;
    }

    private synchronized Duration save() throws IOException {
        if (!isUnsaved.getAndSet(false)) {
            return SAVING;
        }
        List<ServiceNames> latest = names.all();
        try {
            PrivateFiles.replace(file, Json.standard().writeValueAsBytes(latest));
        } catch (IOException | RuntimeException e) {
            isUnsaved.set(true);
            throw e;
        }
        return Collections.max(List.of(SAVING, SAVING_PER_SERVICE.multipliedBy(latest.size())));
    }

    private void load() {
        if (!Files.exists(file)) {
            return;
        }
        try {
            names = ZoneNames.of(Json.standard().readValue(file.toFile(), new TypeReference<List<ServiceNames>>() {}));
        } catch (IOException e) {
            LOG.warn(
                    "{} cannot be read, so names are unavailable until the API server responds: {}",
                    file,
                    e.getMessage());
        }
    }
}
