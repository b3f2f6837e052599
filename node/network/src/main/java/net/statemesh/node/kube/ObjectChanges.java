// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.kube;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the objects that have changed since it last looked. A watch's cache knows their keys, so the cost does not
 * depend on the size of the zone. Any other source is compared as a whole. One thread calls it at a time.
 */
public final class ObjectChanges<T extends HasMetadata> {
    private final Map<String, T> known = new HashMap<>();
    private final Set<String> pending = new LinkedHashSet<>();
    private @Nullable Supplier<List<T>> lastSource;

    /** Receives one change. {@code before} is null for a new object, and {@code after} for a deleted one. */
    @FunctionalInterface
    public interface Receiver<T> {
        void changed(@Nullable T before, @Nullable T after);
    }

    /** If the receiver throws, the next call reports that change and the remaining ones again. */
    @SuppressWarnings("ReferenceEquality") // A changed object is a new instance.
    public void report(Supplier<List<T>> source, Receiver<T> receiver) {
        Function<String, @Nullable T> current = notePending(source);
        for (Iterator<String> keys = pending.iterator(); keys.hasNext(); keys.remove()) {
            String key = keys.next();
            T after = current.apply(key);
            if (after != known.get(key)) {
                receiver.changed(known.get(key), after);
                known.compute(key, (_, _) -> after);
            }
        }
    }

    /** Returns how to find the source's objects by key. */
    private Function<String, @Nullable T> notePending(Supplier<List<T>> source) {
        boolean isSameSource = source.equals(lastSource);
        lastSource = source;
        if (source instanceof LeanStore<T> store) {
            pending.addAll(store.takeChangedKeys(this));
            if (isSameSource) {
                return store::get;
            }
        }
        Map<String, T> listed = new HashMap<>();
        source.get().forEach(object -> listed.put(Cache.metaNamespaceKeyFunc(object), object));
        pending.addAll(known.keySet());
        pending.addAll(listed.keySet());
        return listed::get;
    }
}
