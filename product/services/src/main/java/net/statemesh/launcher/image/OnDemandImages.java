// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.image;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.launcher.component.Product;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.mesh.status.PeerStatus.State;
import net.statemesh.zone.image.ServiceImages;

/** Prepares each service image when it is first requested, one at a time. It has no thread while it is idle. */
public final class OnDemandImages implements ServiceImages {
    /** After this time, the next request verifies that the registry still has the image. */
    static final Duration RECHECK = Duration.ofMinutes(1);

    static final Duration RETRY = Duration.ofSeconds(15);

    private static final System.Logger LOG = System.getLogger(OnDemandImages.class.getName());

    /** Brings an image to the registry and returns its name. */
    @FunctionalInterface
    interface Source {
        String ensure() throws IOException;
    }

    private static final class Entry {
        private State state = new Preparing();
        private boolean isRunning;
        private long dueNanos;
        private final List<Runnable> waiting = new ArrayList<>();

        Entry(long dueNanos) {
            this.dueNanos = dueNanos;
        }
    }

    private final Map<String, Source> sources;
    private final Executor executor;
    private final LongSupplier nanoTime;
    private final Map<String, Entry> entries = new HashMap<>();

    OnDemandImages(Map<String, Source> sources, Executor executor, LongSupplier nanoTime) {
        this.sources = sources;
        this.executor = executor;
        this.nanoTime = nanoTime;
    }

    /**
     * Provides the images of all recipes.
     *
     * @param address the registry of this machine, as {@code HOST:PORT}
     * @param zoneRegistry the address with which the zone's image names begin
     */
    public static OnDemandImages of(ZoneFolder folder, String address, String zoneRegistry) {
        ServiceImagePush push = new ServiceImagePush(Product.running(), folder, address, zoneRegistry);
        Map<String, Source> sources = new HashMap<>();
        ServiceRecipes.ALL.forEach(recipe -> sources.put(recipe.name(), () -> push.ensure(recipe)));
        Executor oneAtATime = new ThreadPoolExecutor(
                0,
                1,
                1,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().name("service-images").daemon().factory());
        return new OnDemandImages(sources, oneAtATime, System::nanoTime);
    }

    public boolean has(String name) {
        return sources.containsKey(name);
    }

    @Override
    public synchronized State find(String name, Runnable whenSettled) {
        Source source = sources.get(name);
        if (source == null) {
            return NONE.find(name, whenSettled);
        }
        Entry entry = entries.computeIfAbsent(name, _ -> new Entry(nanoTime.getAsLong()));
        if (!entry.isRunning && nanoTime.getAsLong() - entry.dueNanos >= 0) {
            entry.isRunning = true;
            if (entry.state instanceof Failed) {
                entry.state = new Preparing();
            }
            executor.execute(() -> prepare(name, source, entry));
        }
        if (entry.state instanceof Preparing && !entry.waiting.contains(whenSettled)) {
            entry.waiting.add(whenSettled);
        }
        return entry.state;
    }

    private void prepare(String name, Source source, Entry entry) {
        State result = attempt(name, source);
        List<Runnable> waiting;
        synchronized (this) {
            entry.state = result;
            entry.isRunning = false;
            entry.dueNanos = nanoTime.getAsLong() + (result instanceof Ready ? RECHECK : RETRY).toNanos();
            waiting = List.copyOf(entry.waiting);
            entry.waiting.clear();
        }
        waiting.forEach(Runnable::run);
    }

    private static State attempt(String name, Source source) {
        try {
            return new Ready(source.ensure());
        } catch (IOException | RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "event=service-image-failed name=" + name, e);
            String cause = e instanceof StateMeshException known
                    ? known.sentence()
                            + known.next().stream()
                                    .findFirst()
                                    .map(" Next: "::concat)
                                    .orElse("")
                    : e.toString();
            return new Failed("The zone could not prepare the service image '" + name + "'. " + cause);
        }
    }
}
