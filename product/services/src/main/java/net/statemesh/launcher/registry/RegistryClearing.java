// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.registry;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.application.Release;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.images.RegistryStorage;
import net.statemesh.machine.Json;
import net.statemesh.zone.cache.ChangeHandler;
import net.statemesh.zone.install.Change.Action;

/**
 * Garbage-collects the images that no application, release or pod names. It runs when a release is deleted, and hourly for images that were
 * pushed but never used. All images of a project are removed with its namespace.
 */
public final class RegistryClearing implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(RegistryClearing.class.getName());
    private static final String RELEASES = "/apis/" + ApiGroup.API_VERSION + "/releases";
    private static final List<String> NAMING =
            List.of(RELEASES, "/apis/" + ApiGroup.API_VERSION + "/applications", "/api/v1/pods");

    /** Pruning also removes tagged images, so it must see the workloads that have no pod at the moment. */
    private static final List<String> WORKLOADS = List.of(
            "/apis/" + ApiGroup.API_VERSION + "/applications",
            "/apis/" + ApiGroup.API_VERSION + "/virtualmachines",
            "/apis/apps/v1/deployments",
            "/apis/apps/v1/replicasets",
            "/apis/apps/v1/statefulsets",
            "/apis/apps/v1/daemonsets",
            "/apis/batch/v1/cronjobs",
            "/apis/batch/v1/jobs",
            "/api/v1/replicationcontrollers",
            "/api/v1/pods");

    private static final int PAGE = 500;
    private static final String NOTHING = "";
    /** Between a push and the application that names the image. */
    private static final Duration DEPLOY = Duration.ofSeconds(4);

    private static final Duration UNASKED = Duration.ofHours(1);
    private static final Duration RETRY = Duration.ofSeconds(3);

    /** After a pass, the collector pauses for this multiple of the time that it worked. */
    private static final int PAUSE_PER_WORK = 4;

    private final KubernetesClient client;
    private final String registry;
    private final RegistryStorage storage;
    /** Names of images whose release has gone. */
    private final LinkedBlockingQueue<String> released = new LinkedBlockingQueue<>();

    private final ReleasedImages waiting = new ReleasedImages();
    private final SharedIndexInformer<Namespace> namespaces;
    private final ImagePruning pruning;
    private final Thread thread;
    private volatile boolean isFollowing;
    private volatile String version = "";

    private RegistryClearing(KubernetesClient client, String registry, Path storage) {
        this.client = client;
        this.registry = registry;
        this.storage = new RegistryStorage(storage);
        this.namespaces = client.namespaces().runnableInformer(0);
        namespaces.exceptionHandler((started, problem) -> true);
        namespaces.addEventHandler(ChangeHandler.of(present -> {}, this::removeProject));
        CompletionStage<?> _ = namespaces.start();
        this.pruning = new ImagePruning(client, storage, () -> released.add(NOTHING));
        this.thread = Thread.ofPlatform().name("registry-clearing").daemon().start(this::run);
    }

    /**
     * Begins, in a thread of its own.
     *
     * @param registry host:port, as images are named
     * @param storage the registry's root directory
     */
    public static RegistryClearing start(KubernetesClient client, String registry, Path storage) {
        return new RegistryClearing(client, registry, storage);
    }

    private void run() {
        while (!Thread.currentThread().isInterrupted()) {
            isFollowing = true;
            try (Watch _ = follow()) {
                while (isFollowing) {
                    clear();
                }
            } catch (KubernetesClientException | IOException | UncheckedIOException | StateMeshException e) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "registry garbage collection failed and will be retried: {0}",
                        e.toString());
                pause(RETRY);
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private void clear() throws IOException, InterruptedException {
        String first = released.poll(
                (waiting.isEmpty() && pruning.pending().isEmpty() ? UNASKED : RETRY).toSeconds(), TimeUnit.SECONDS);
        boolean isHourly = first == null && waiting.isEmpty();
        List<String> images = new ArrayList<>();
        if (first != null) {
            images.add(first);
            TimeUnit.MILLISECONDS.sleep(DEPLOY.toMillis());
        }
        released.drainTo(images);
        Instant begin = Instant.now();
        waiting.add(images, begin);
        boolean hasPruned = prune();
        Set<String> needed = namedBy(NAMING);
        Set<String> unneeded = waiting.unneeded(needed);
        long idleMillis = 0;
        if (isHourly || hasPruned || !unneeded.isEmpty()) {
            synchronized (storage) {
                storage.clear(needed::contains, unneeded::contains, begin.minus(DEPLOY), begin);
            }
            idleMillis = RegistryStorage.SETTLE_MILLIS;
        }
        waiting.collected(unneeded, begin);
        long workMillis = Duration.between(begin, Instant.now()).toMillis() - idleMillis;
        TimeUnit.MILLISECONDS.sleep(workMillis * PAUSE_PER_WORK);
    }

    private boolean prune() throws IOException {
        List<ConfigMap> requests = pruning.pending();
        if (requests.isEmpty()) {
            return false;
        }
        Set<String> used = namedBy(WORKLOADS);
        Set<String> ofReleases = namedBy(List.of(RELEASES));
        synchronized (storage) {
            for (ConfigMap request : requests) {
                pruning.carryOut(request, used, ofReleases);
            }
        }
        return true;
    }

    private void removeProject(Namespace namespace) {
        String project = namespace.getMetadata().getName();
        try {
            synchronized (storage) {
                storage.removeProject(project);
            }
        } catch (IOException | UncheckedIOException e) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "the images of the deleted project {0} were not removed: {1}",
                    project,
                    e.toString());
        }
        released.add(NOTHING);
    }

    /** From the last release that went on, or from now. */
    private Watch follow() throws IOException {
        if (version.isEmpty()) {
            version = page(RELEASES, 1, "").at("/metadata/resourceVersion").asText();
        }
        return client.resources(Release.class)
                .inAnyNamespace()
                .withResourceVersion(version)
                .watch(new Watcher<>() {
                    @Override
                    public void eventReceived(Action action, Release release) {
                        if (action == Action.DELETED) {
                            version = release.getMetadata().getResourceVersion();
                            released.addAll(images(Serialization.asJson(release)));
                        }
                    }

                    @Override
                    public void onClose(WatcherException cause) {
                        if (cause.isHttpGone()) {
                            version = "";
                        }
                        isFollowing = false;
                        released.add(NOTHING);
                    }
                });
    }

    /** Every image that an object of these kinds names. */
    private Set<String> namedBy(List<String> kinds) throws IOException {
        Set<String> images = new HashSet<>();
        for (String kind : kinds) {
            String next = "";
            do {
                JsonNode page = page(kind, PAGE, next);
                images.addAll(images(page.path("items").toString()));
                next = page.at("/metadata/continue").asText();
            } while (!next.isEmpty());
        }
        return images;
    }

    private JsonNode page(String kind, int limit, String from) throws IOException {
        return Json.standard()
                .readTree(client.raw(
                        kind + "?limit=" + limit + "&continue=" + URLEncoder.encode(from, StandardCharsets.UTF_8)));
    }

    private Set<String> images(String json) {
        return images(json, registry);
    }

    /** What images of {@code registry} a document names, without the registry: {@code web/shop@sha256:…}, {@code web/shop:1}. */
    static Set<String> images(String json, String registry) {
        Set<String> names = new HashSet<>();
        String start = "\"" + registry + "/";
        for (int at = json.indexOf(start); at >= 0; at = json.indexOf(start, at + 1)) {
            String name = json.substring(at + start.length(), json.indexOf('"', at + start.length()));
            int digest = name.indexOf('@');
            int tag = name.indexOf(':');
            names.add(
                    digest < 0 && tag < 0
                            ? name + ":latest"
                            : digest > tag && tag >= 0 ? name.substring(0, tag) + name.substring(digest) : name);
        }
        return names;
    }

    private static void pause(Duration duration) {
        try {
            Thread.sleep(duration);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        namespaces.stop();
        pruning.close();
        thread.interrupt();
    }
}
