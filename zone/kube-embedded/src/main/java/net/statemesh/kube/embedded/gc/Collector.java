// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.gc;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import net.statemesh.kube.embedded.crud.DeleteOptions;
import net.statemesh.kube.embedded.crud.Deleter;
import net.statemesh.kube.embedded.crud.ObjectWriter;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.kube.embedded.resource.ResourceRegistry;
import net.statemesh.kube.embedded.resource.ResourceType;
import net.statemesh.kube.embedded.status.ApiException;
import net.statemesh.kube.embedded.store.Change;
import net.statemesh.kube.embedded.store.ChangeListener;
import net.statemesh.kube.embedded.store.DirtySet;
import net.statemesh.kube.embedded.store.ObjectKey;
import net.statemesh.kube.embedded.store.StoredObject;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The garbage collector. It cascades deletions along owner references (background, foreground or orphan), and empties
 * namespaces and CRDs that are being deleted.
 *
 * <p>The store listener only updates the owner index and queues tasks. One worker thread performs all writes, and the
 * queue is a set, so repeated changes do not grow it. An owner of an unknown kind counts as present.
 */
public final class Collector implements ChangeListener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Collector.class);

    private final ResourceRegistry registry;
    private final ObjectWriter writer;
    private final Deleter deleter;
    private final Contents contents;
    private final Consumer<ObjectKey> removed;
    private final Owners owners = new Owners();
    private final DirtySet<Task> dirty = new DirtySet<>();
    private final Thread worker = Thread.ofPlatform().name("collector").daemon().unstarted(this::run);

    /** An object to examine. {@code goneUid} is its UID if it was removed, and otherwise empty. */
    private record Task(ObjectKey key, String goneUid) {}

    public Collector(
            ResourceRegistry registry,
            ObjectWriter writer,
            Deleter deleter,
            InstantSource clock,
            Consumer<ObjectKey> removed) {
        this.registry = registry;
        this.writer = writer;
        this.deleter = deleter;
        this.removed = removed;
        this.contents = new Contents(registry, writer, deleter, clock);
    }

    public void start() {
        writer.store()
                .listAndSubscribe(
                        "",
                        "",
                        nothing -> {
                            for (StoredObject each : writer.store().all().objects()) {
                                owners.changed(null, each);
                                note(each, false);
                            }
                            return true;
                        },
                        this);
        worker.start();
    }

    @Override
    public void changed(Change change) {
        owners.changed(change.previous(), change.removed() ? null : change.object());
        note(change.object(), change.removed());
    }

    @Override
    public void close() {
        writer.store().unsubscribe("", "", this);
        worker.interrupt();
    }

    private void note(StoredObject object, boolean removed) {
        ObjectNode tree = object.head();
        if (removed) {
            // An owner in foreground deletion may be waiting for this object.
            Owners.references(tree).forEach(owner -> find(object.key(), owner, true));
        }
        if (removed || Meta.deleting(tree) || !Owners.references(tree).isEmpty()) {
            dirty.add(new Task(object.key(), removed ? Meta.uid(tree) : ""));
        }
    }

    private void run() {
        try {
            while (true) {
                examine(dirty.take());
            }
        } catch (InterruptedException e) {
            LOG.debug("collector stops");
        }
    }

    private void examine(Task task) {
        try {
            if (!task.goneUid().isEmpty()) {
                owners.of(task.goneUid()).forEach(this::reconsider);
                removed.accept(task.key());
            } else {
                StoredObject object = writer.store().get(task.key());
                if (object != null) {
                    examine(object);
                }
            }
            contents.afterRemovalIn(task.key());
        } catch (ApiException e) {
            if (e.code() != 404 && e.code() != 409) {
                LOG.warn("collecting {}: {}", task.key(), e.getMessage());
                dirty.retry(task);
            }
        } catch (RuntimeException e) {
            LOG.error("collecting {} failed", task.key(), e);
        }
    }

    private void examine(StoredObject object) {
        ObjectNode tree = object.head();
        if (Meta.deleting(tree)) {
            if (Meta.hasFinalizer(tree, Deleter.ORPHAN)) {
                orphan(object);
            } else if (Meta.hasFinalizer(tree, Deleter.FOREGROUND)) {
                foreground(object);
            }
            contents.empty(object);
            // Its owners may be waiting for it.
            for (JsonNode owner : Owners.references(tree)) {
                find(object.key(), owner, true);
            }
        } else {
            reconsider(object.key());
        }
    }

    /** Deletes an object whose owners are all gone, or drops its references to missing owners. */
    private void reconsider(ObjectKey key) {
        StoredObject object = writer.store().get(key);
        ResourceType type = object == null ? null : type(key);
        if (object == null || type == null || Owners.references(object.head()).isEmpty()) {
            return;
        }
        int present = 0;
        int absent = 0;
        boolean foreground = false;
        for (JsonNode owner : Owners.references(object.head())) {
            StoredObject found = find(key, owner, false);
            if (found == null && knows(owner)) {
                absent++;
            } else {
                present++;
                foreground |= found != null && waits(found);
            }
        }
        if (absent > 0 && present == 0) {
            deleter.delete(type, key, DeleteOptions.ofSystem(Meta.uid(object.head()), false), false);
        } else if (absent > 0) {
            writer.update(type, key, seen -> without(seen, owner -> knows(owner) && find(key, owner, false) == null));
        } else if (foreground) {
            wake(object);
        }
    }

    private void wake(StoredObject dependent) {
        for (JsonNode owner : Owners.references(dependent.head())) {
            find(dependent.key(), owner, true);
        }
    }

    private void foreground(StoredObject owner) {
        String uid = Meta.uid(owner.head());
        boolean blocked = false;
        for (ObjectKey key : owners.of(uid)) {
            StoredObject dependent = writer.store().get(key);
            ResourceType type = type(key);
            if (dependent == null || type == null) {
                continue;
            }
            blocked |= blocks(dependent, uid);
            if (Meta.deleting(dependent.head())) {
                continue;
            }
            if (hasStayingOwner(dependent)) {
                writer.update(
                        type,
                        key,
                        seen -> without(seen, each -> each.path("uid").asText().equals(uid)));
            } else {
                boolean deep = !owners.of(Meta.uid(dependent.head())).isEmpty();
                deleter.delete(type, key, DeleteOptions.ofSystem(Meta.uid(dependent.head()), deep), false);
                blocked |= writer.store().get(key) != null && blocks(dependent, uid);
            }
        }
        boolean stillBlocked = blocked && blocking(uid).stream().anyMatch(each -> !waitsFor(each, owner.key()));
        if (!stillBlocked) {
            release(owner, Deleter.FOREGROUND);
        }
    }

    /** Returns whether an owner is of an unknown kind, or exists and is not in foreground deletion. */
    private boolean hasStayingOwner(StoredObject dependent) {
        return Owners.references(dependent.head()).valueStream().anyMatch(owner -> {
            StoredObject found = find(dependent.key(), owner, false);
            return found == null ? !knows(owner) : !waits(found);
        });
    }

    private static boolean waits(StoredObject owner) {
        return Meta.deleting(owner.head()) && Meta.hasFinalizer(owner.head(), Deleter.FOREGROUND);
    }

    private static boolean blocks(StoredObject dependent, String uid) {
        return Owners.references(dependent.head())
                .valueStream()
                .anyMatch(each -> each.path("uid").asText().equals(uid)
                        && each.path("blockOwnerDeletion").asBoolean(false));
    }

    /**
     * Returns whether one foreground deletion transitively waits for another object. This prevents deadlock in
     * ownership cycles.
     */
    private boolean waitsFor(StoredObject waiting, ObjectKey awaited) {
        Set<ObjectKey> seen = new HashSet<>();
        Deque<StoredObject> next = new ArrayDeque<>(List.of(waiting));
        while (!next.isEmpty()) {
            StoredObject each = next.removeFirst();
            if (waits(each) && seen.add(each.key())) {
                List<StoredObject> blocking = blocking(Meta.uid(each.head()));
                if (blocking.stream().anyMatch(one -> one.key().equals(awaited))) {
                    return true;
                }
                next.addAll(blocking);
            }
        }
        return false;
    }

    /** Returns the dependents with {@code blockOwnerDeletion}. */
    private List<StoredObject> blocking(String ownerUid) {
        return owners.of(ownerUid).stream()
                .map(writer.store()::get)
                .filter(Objects::nonNull)
                .filter(each -> blocks(each, ownerUid))
                .toList();
    }

    private void orphan(StoredObject owner) {
        String uid = Meta.uid(owner.head());
        for (ObjectKey key : owners.of(uid)) {
            ResourceType type = type(key);
            if (type != null && writer.store().get(key) != null) {
                writer.update(
                        type,
                        key,
                        seen -> without(seen, each -> each.path("uid").asText().equals(uid)));
            }
        }
        release(owner, Deleter.ORPHAN);
    }

    private void release(StoredObject object, String finalizer) {
        ResourceType type = type(object.key());
        if (type != null) {
            writer.update(type, object.key(), seen -> {
                ObjectNode next = seen.copy();
                Meta.removeFinalizer(next, finalizer);
                return next;
            });
        }
    }

    private static ObjectNode without(StoredObject seen, Predicate<JsonNode> unwanted) {
        ObjectNode next = seen.copy();
        ArrayNode left = Json.array();
        Owners.references(next).forEach(each -> {
            if (!unwanted.test(each)) {
                left.add(each);
            }
        });
        if (left.isEmpty()) {
            Meta.of(next).remove("ownerReferences");
        } else {
            Meta.of(next).set("ownerReferences", left);
        }
        return next;
    }

    /** Returns the referenced owner, or null. With {@code wake}, an owner in foreground deletion is queued again. */
    private @Nullable StoredObject find(ObjectKey dependent, JsonNode owner, boolean wake) {
        ResourceType type = registry.findKind(
                owner.path("apiVersion").asText(), owner.path("kind").asText());
        if (type == null) {
            return null;
        }
        StoredObject found = writer.store()
                .get(type.key(dependent.namespace(), owner.path("name").asText()));
        if (found == null || !Meta.uid(found.head()).equals(owner.path("uid").asText())) {
            return null;
        }
        if (wake && waits(found)) {
            dirty.add(new Task(found.key(), ""));
        }
        return found;
    }

    private boolean knows(JsonNode owner) {
        return registry.findKind(
                        owner.path("apiVersion").asText(), owner.path("kind").asText())
                != null;
    }

    private @Nullable ResourceType type(ObjectKey key) {
        return registry.byId(key.resource());
    }
}
