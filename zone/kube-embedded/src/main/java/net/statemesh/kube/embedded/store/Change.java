// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.store;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.object.Meta;
import org.jspecify.annotations.Nullable;

/** One committed write. Unless it is large, it caches its serialized watch events, so that watchers share the bytes. */
public final class Change {
    private final StoredObject object;
    private final @Nullable StoredObject previous;
    private final boolean removed;
    private final Map<EventType, byte[]> frames = Collections.synchronizedMap(new EnumMap<>(EventType.class));

    Change(StoredObject object, @Nullable StoredObject previous, boolean removed) {
        this.object = object;
        this.previous = previous;
        this.removed = removed;
    }

    /** Returns the object after the write. For a removal, this is its last state with the removal's revision. */
    public StoredObject object() {
        return object;
    }

    /** Returns the object before the write, or null for a creation. */
    public @Nullable StoredObject previous() {
        return previous;
    }

    public boolean removed() {
        return removed;
    }

    public long revision() {
        return object.revision();
    }

    /**
     * Returns the object for a watch event. One that left a selection appears in its previous state, with the new
     * revision.
     */
    public ObjectNode shown(EventType type) {
        StoredObject before = previous;
        if (type != EventType.DELETED || removed || before == null) {
            return object.tree();
        }
        ObjectNode left = before.copy();
        Meta.of(left).put("resourceVersion", Long.toString(revision()));
        return left;
    }

    /** Frees the cached events and large JSON once all listeners have been notified. */
    void settle() {
        frames.clear();
        object.settle();
    }

    /** Returns whether either version is large, in which case events should be serialized lazily. */
    public boolean isLarge() {
        return object.isLarge() || (previous != null && previous.isLarge());
    }

    void forgetFrames() {
        frames.clear();
    }

    /** Returns the serialized watch event, which must not be modified. For a large object, this may read the disk. */
    public byte[] frame(EventType type) {
        return isLarge() ? make(type) : frames.computeIfAbsent(type, this::make);
    }

    private byte[] make(EventType type) {
        boolean left = type == EventType.DELETED && !removed;
        return EventType.frame(type.name(), left ? Json.bytes(shown(type)) : object.json());
    }
}
