// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.registry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Quantity;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import java.util.logging.Level;
import java.util.logging.Logger;
import net.statemesh.api.Quantities;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.images.RegistryStorage;
import net.statemesh.images.RegistryUploads;
import net.statemesh.machine.Json;

/**
 * Keeps each project's images within its quota, and all of them out of the disk's reserve. A token request does not
 * name the size of its image, so uploads are also measured while they run. Thread-safe.
 */
final class ImageQuotas {
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** All projects are checked this often, because other control machines issue tokens too. */
    private static final Duration FULL_INTERVAL = Duration.ofSeconds(15);

    /** The registry accepts a token for this long. */
    private static final Duration TOKEN_VALIDITY = Duration.ofMinutes(2);

    /** An aborted upload counts for this long after its last write, so that its client learns the reason. */
    private static final Duration REMEMBERED = Duration.ofSeconds(10);

    private static final Logger LOG = Logger.getLogger(ImageQuotas.class.getName());

    private record Aborted(long bytes, Instant at) {}

    private record Use(long storedBytes, long pendingBytes) {}

    private final Path root;
    private final RegistryStorage storage;
    private final RegistryUploads uploads;
    private final ToLongFunction<String> quotas;
    private final LongSupplier spareBytes;
    private final Clock clock;
    private final Map<String, Long> limits = new ConcurrentHashMap<>();
    private final Map<String, Instant> active = new ConcurrentHashMap<>();
    private final Map<String, Aborted> aborted = new HashMap<>();
    private Instant nextFullCheck = Instant.MIN;

    /** @param spareBytes the free space beyond the reserve, which may be negative */
    ImageQuotas(Path root, ApiClient api, LongSupplier spareBytes, Clock clock) {
        this(root, project -> readLimit(api, project), spareBytes, clock);
    }

    ImageQuotas(Path root, ToLongFunction<String> quotas, LongSupplier spareBytes, Clock clock) {
        this.root = root;
        this.quotas = quotas;
        this.spareBytes = spareBytes;
        this.clock = clock;
        storage = new RegistryStorage(root);
        uploads = new RegistryUploads(root);
    }

    /** Lets the project push, or returns why it cannot. */
    Optional<String> admit(String project) throws IOException {
        long limit = quotas.applyAsLong(project);
        synchronized (this) {
            Aborted last = aborted.get(project);
            Optional<String> refusal =
                    refusal(project, limit, measure(project, limit), last == null ? 0 : last.bytes());
            if (refusal.isEmpty()) {
                aborted.remove(project);
                uploads.unblock(project);
                active.put(project, clock.instant());
            }
            limits.put(project, limit);
            return refusal;
        }
    }

    synchronized ObjectNode usage(String project) throws IOException {
        return Json.object()
                .put("usedBytes", storage.storedBytes(project) + uploads.pendingBytes(project, clock.instant()))
                .put("pruned", ImagePruning.lastRequest(root, project));
    }

    /** Aborts the uploads that do not fit, and returns the delay before the next call. One thread calls it. */
    Duration enforce() throws IOException {
        Instant now = clock.instant();
        active.values().removeIf(since -> since.plus(TOKEN_VALIDITY).isBefore(now));
        limits.keySet().removeIf(project -> !active.containsKey(project));
        boolean isFull = now.isAfter(nextFullCheck);
        if (isFull) {
            nextFullCheck = now.plus(FULL_INTERVAL);
        }
        for (String project : isFull ? storage.projects() : List.copyOf(active.keySet())) {
            try {
                if (uploads.pendingBytes(project, now) > 0) {
                    active.put(project, now);
                }
                if (active.containsKey(project)) {
                    requireLimit(project);
                    check(project, now);
                    if (isFull) {
                        limits.put(project, quotas.applyAsLong(project));
                    }
                }
            } catch (IOException | StateMeshException e) {
                LOG.log(Level.WARNING, "event=image-quota-not-checked project={0} cause={1}", new Object[] {project, e
                });
            }
        }
        truncate(now);
        return INTERVAL;
    }

    /** An upload whose token this process has not issued continues only if the quota can be read. */
    private void requireLimit(String project) throws IOException {
        try {
            if (!limits.containsKey(project)) {
                limits.putIfAbsent(project, quotas.applyAsLong(project));
            }
        } catch (StateMeshException e) {
            uploads.abortAll(project);
            throw e;
        }
    }

    private synchronized void check(String project, Instant now) throws IOException {
        long limit = Objects.requireNonNull(limits.get(project));
        Use use = measure(project, limit);
        long pending = use.pendingBytes();
        if (refusal(project, limit, use, 0).isPresent()) {
            if (pending > 0) {
                aborted.put(project, new Aborted(pending, now));
                LOG.info("event=image-upload-aborted project=" + project + " bytes=" + pending);
            }
            uploads.block(project);
        }
    }

    private synchronized void truncate(Instant now) throws IOException {
        uploads.truncateAborted(now)
                .forEach(project -> aborted.computeIfPresent(project, (_, last) -> new Aborted(last.bytes(), now)));
        aborted.values().removeIf(last -> last.at().plus(REMEMBERED).isBefore(now));
    }

    /** In this order, an upload that completes meanwhile does not count twice. */
    private Use measure(String project, long limit) throws IOException {
        return new Use(
                limit == Long.MAX_VALUE ? 0 : storage.storedBytes(project),
                uploads.pendingBytes(project, clock.instant()));
    }

    private Optional<String> refusal(String project, long limit, Use use, long abortedBytes) {
        long stored = use.storedBytes();
        long uploaded = use.pendingBytes() + abortedBytes;
        if (stored + uploaded >= limit) {
            return Optional.of("Project '%s' has reached its image quota of %s: its images use %dMi%s."
                    .formatted(
                            project,
                            Quantities.ofBytes(limit),
                            Math.ceilDiv(stored, 1 << 20),
                            uploaded == 0
                                    ? ""
                                    : ", and its uploads need at least " + Math.ceilDiv(uploaded, 1 << 20) + "Mi"));
        }
        return spareBytes.getAsLong() > abortedBytes
                ? Optional.empty()
                : Optional.of(
                        "The registry has no space for the image, because the rest of its disk is reserved for the zone.");
    }

    private static long readLimit(ApiClient api, String project) {
        return api.find(ApiPaths.project(project))
                .map(found -> found.at("/spec/quota/images"))
                .filter(JsonNode::isValueNode)
                .map(limit -> Quantities.bytes(new Quantity(limit.asText())))
                .orElse(Long.MAX_VALUE);
    }
}
