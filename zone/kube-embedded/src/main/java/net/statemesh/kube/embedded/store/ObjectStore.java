// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongConsumer;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.kube.embedded.status.ApiException;
import net.statemesh.kube.embedded.store.History.Scope;
import net.statemesh.kube.embedded.store.Journal.JournalException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores all API objects, in the role that etcd has in Kubernetes. Every write gets the next value of one global
 * revision, which becomes the object's resourceVersion. A write is durable before it is visible, and visible before it
 * is acknowledged.
 *
 * <p>Each {@link Write} is a compare-and-swap on the object's revision. A single writer thread takes a batch from the
 * queue, rejects the writes that are stale or exceed the {@link StoreBudget}, and commits the rest in one
 * {@link Journal} transaction. If the commit fails, the whole batch is rejected and memory is unchanged.
 *
 * <p>The writer then takes the lock and, in revision order, updates the in-memory index, appends to the {@link History}
 * and calls the listeners. Reads and subscriptions take the same lock, so a list is a consistent snapshot and a
 * subscriber misses no change. The lock is not held during a commit. Reads come from memory, except that the JSON of
 * large objects is loaded from the journal.
 */
public final class ObjectStore implements AutoCloseable {
    /** Beyond this queue length, {@link #submit} blocks. */
    static final int MAX_PENDING_WRITES = 1024;
    /** The most writes in one transaction. */
    static final int MAX_GROUP = 256;

    private static final Logger LOG = LoggerFactory.getLogger(ObjectStore.class);

    private final Journal journal;
    private final StoreBudget budget;
    private final BlockingQueue<Pending> queue = new ArrayBlockingQueue<>(MAX_PENDING_WRITES);
    private final Thread writer;

    private final StoredObject.Memory memory = new StoredObject.Memory(new ParsedTrees(), this::read);
    private final Object lock = new Object();
    private final Map<String, TreeMap<ObjectKey, StoredObject>> objects = new HashMap<>();
    private final History history;
    private long revision;
    /** The revisions of large versions to delete in the next transaction. */
    private List<Long> forgotten = List.of();

    private volatile boolean closed;
    private volatile String lastRefusal = "";

    private byte[] read(ObjectKey key, long at) {
        try {
            byte[] found = journal.read(key, at);
            if (found == null) {
                throw ApiException.expired("version " + at + " of " + key.resource() + " \"" + key.name()
                        + "\" is no longer kept; read the object again");
            }
            return found;
        } catch (JournalException e) {
            throw ApiException.internal(String.valueOf(e.getMessage()));
        }
    }

    private record Pending(Write write, CompletableFuture<WriteResult> result) {}

    private ObjectStore(Journal journal, StoreBudget budget) throws JournalException {
        this.journal = journal;
        this.budget = budget;
        this.revision = journal.load((key, at, json) -> {
            StoredObject found = new StoredObject(key, at, json, memory);
            budget.add(found);
            found.settle();
            apply(found);
        });
        this.history = new History(revision);
        this.writer = Thread.ofPlatform().name("store-writer").daemon().unstarted(this::run);
        writer.start();
    }

    /** Opens the store, creating it if necessary. */
    public static ObjectStore open(Path folder) throws IOException {
        Files.createDirectories(folder);
        try {
            return over(
                    new SqliteJournal(folder.resolve("objects.sqlite")),
                    StoreBudget.ofHeap(Runtime.getRuntime().maxMemory()));
        } catch (JournalException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    static ObjectStore over(Journal journal, StoreBudget budget) throws JournalException {
        return new ObjectStore(journal, budget);
    }

    public @Nullable StoredObject get(ObjectKey key) {
        synchronized (lock) {
            TreeMap<ObjectKey, StoredObject> of = objects.get(key.resource());
            return of == null ? null : of.get(key);
        }
    }

    /** Lists a resource, ordered by namespace and name. An empty namespace means all namespaces. */
    public Listing list(String resource, String namespace) {
        synchronized (lock) {
            TreeMap<ObjectKey, StoredObject> of = objects.get(resource);
            Collection<StoredObject> found = of == null
                    ? List.of()
                    : namespace.isEmpty()
                            ? of.values()
                            : of.subMap(
                                            new ObjectKey(resource, namespace, ""),
                                            new ObjectKey(resource, namespace + '\0', ""))
                                    .values();
            return new Listing(revision, List.copyOf(found));
        }
    }

    public int size() {
        synchronized (lock) {
            return objects.values().stream().mapToInt(Map::size).sum();
        }
    }

    /** Lists all objects, for building indexes at startup. */
    public Listing all() {
        synchronized (lock) {
            List<StoredObject> found = new ArrayList<>();
            objects.values().forEach(of -> found.addAll(of.values()));
            return new Listing(revision, found);
        }
    }

    /** A consistent snapshot of objects at one store revision. */
    public record Listing(long revision, List<StoredObject> objects) {}

    public long revision() {
        synchronized (lock) {
            return revision;
        }
    }

    /** Calls back under the lock with the current revision. Listeners have received every change up to it. */
    public void atRevision(LongConsumer use) {
        synchronized (lock) {
            use.accept(revision);
        }
    }

    /** Returns a reason if the store is closed or the disk refused its last commit. */
    public List<String> problems() {
        if (closed) {
            return List.of("store: is closed");
        }
        String why = lastRefusal;
        return why.isEmpty() ? List.of() : List.of("store: the last write was refused by the disk: " + why);
    }

    /** Queues a write, blocking while the queue is full. A successful write completes after the fsync. */
    public CompletableFuture<WriteResult> submit(Write write) throws InterruptedException {
        CompletableFuture<WriteResult> result = new CompletableFuture<>();
        queue.put(new Pending(write, result));
        if (closed) {
            result.complete(new WriteResult.Refused("the server is shutting down"));
        }
        return result;
    }

    /**
     * Replays the changes after {@code since} on the calling thread and subscribes to later ones, without a gap.
     *
     * @param resource empty for all resources
     * @param namespace empty for all namespaces; must be empty if {@code resource} is
     * @return false if the history no longer reaches back to {@code since}
     */
    public boolean subscribe(String resource, String namespace, long since, ChangeListener listener) {
        Scope scope = new Scope(resource, namespace);
        synchronized (lock) {
            return history.replay(since, scope, listener::changed) && history.add(scope, listener);
        }
    }

    /**
     * Passes a listing to {@code use}, under the lock, and subscribes to later changes. An empty resource subscribes to
     * everything but lists nothing.
     */
    public <T> T listAndSubscribe(
            String resource, String namespace, Function<Listing, T> use, ChangeListener listener) {
        synchronized (lock) {
            T used = use.apply(list(resource, namespace));
            history.add(new Scope(resource, namespace), listener);
            return used;
        }
    }

    public void unsubscribe(String resource, String namespace, ChangeListener listener) {
        synchronized (lock) {
            history.remove(new Scope(resource, namespace), listener);
        }
    }

    public long oldestWatchable() {
        synchronized (lock) {
            return history.oldest();
        }
    }

    @Override
    public void close() {
        closed = true;
        writer.interrupt();
        try {
            writer.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        try {
            List<Pending> group = new ArrayList<>();
            while (!closed) {
                group.add(queue.take());
                queue.drainTo(group, MAX_GROUP - 1);
                commitOrFail(group);
                group.clear();
            }
        } catch (InterruptedException e) {
            LOG.debug("store writer stops");
        } finally {
            closed = true;
            journal.close();
            List<Pending> left = new ArrayList<>();
            queue.drainTo(left);
            left.forEach(each -> each.result().complete(new WriteResult.Refused("the server is shutting down")));
        }
    }

    /** Commits a batch, and fails its futures on an unexpected error so that no caller hangs. */
    private void commitOrFail(List<Pending> group) {
        try {
            commit(group);
        } catch (RuntimeException | StackOverflowError e) {
            LOG.error("a group of {} writes failed", group.size(), e);
            group.forEach(each -> each.result().completeExceptionally(e));
        }
    }

    private void commit(List<Pending> group) {
        Map<ObjectKey, Change> latest = new HashMap<>();
        List<Change> changes = new ArrayList<>();
        List<Pending> accepted = new ArrayList<>();
        Map<Pending, WriteResult> stale = new HashMap<>();
        long next = revision();
        for (Pending pending : group) {
            Write write = pending.write();
            StoredObject current = current(write.key(), latest);
            long at = current == null ? Write.ABSENT : current.revision();
            if (at != write.expectedRevision()) {
                stale.put(pending, new WriteResult.Stale(current));
                continue;
            }
            Change change = change(write, current, next + 1);
            String refusal = budget.refusal(change);
            if (!refusal.isEmpty()) {
                pending.result().complete(new WriteResult.Full(refusal));
                continue;
            }
            budget.add(change);
            next++;
            latest.put(write.key(), change);
            changes.add(change);
            accepted.add(pending);
        }
        if (!changes.isEmpty()) {
            persistAndPublish(changes, accepted, next);
        }
        // Report stale writes last, so that a retry reads the conflicting write, or the old state if the commit failed.
        stale.forEach((pending, result) -> pending.result().complete(result));
    }

    private void persistAndPublish(List<Change> changes, List<Pending> accepted, long last) {
        try {
            journal.append(changes, last, forgotten);
            forgotten = List.of();
        } catch (JournalException e) {
            lastRefusal = String.valueOf(e.getMessage());
            changes.forEach(budget::undo);
            LOG.error("the disk refused {} writes: {}", changes.size(), e.getMessage());
            accepted.forEach(each -> each.result().complete(new WriteResult.Refused(String.valueOf(e.getMessage()))));
            return;
        }
        lastRefusal = "";
        synchronized (lock) {
            for (Change change : changes) {
                if (change.removed()) {
                    remove(change.object().key());
                } else {
                    apply(change.object());
                }
                revision = change.revision();
                history.append(change);
            }
            forgotten = history.takeForgotten();
        }
        for (int i = 0; i < accepted.size(); i++) {
            accepted.get(i)
                    .result()
                    .complete(new WriteResult.Done(changes.get(i).object()));
        }
    }

    private @Nullable StoredObject current(ObjectKey key, Map<ObjectKey, Change> latest) {
        Change pending = latest.get(key);
        return pending == null ? get(key) : pending.removed() ? null : pending.object();
    }

    private Change change(Write write, @Nullable StoredObject current, long revision) {
        Meta.of(write.tree()).put("resourceVersion", Long.toString(revision));
        StoredObject next = new StoredObject(write.key(), revision, Json.bytes(write.tree()), memory, write.tree());
        return new Change(next, current, write.remove());
    }

    private void apply(StoredObject object) {
        objects.computeIfAbsent(object.key().resource(), r -> new TreeMap<>()).put(object.key(), object);
    }

    private void remove(ObjectKey key) {
        TreeMap<ObjectKey, StoredObject> of = objects.get(key.resource());
        if (of != null) {
            of.remove(key);
        }
    }
}
