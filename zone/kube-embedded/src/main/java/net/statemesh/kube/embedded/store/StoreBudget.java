// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.store;

import java.util.HashMap;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * Limits the store's heap use and total size, so that stored data cannot crash the server at every start. A change that
 * increases neither, such as a removal, is always allowed. Only the writer thread uses it after startup.
 */
final class StoreBudget {
    /** JSON may use a third of the heap. Trees, history, responses and watches need the rest. */
    private static final int HEAP_SHARE = 3;
    /** One namespace may use a quarter of that, so that no project fills the store alone. */
    private static final int NAMESPACE_SHARE = 4;
    /** Matches etcd's default quota. */
    private static final long MAX_BYTES = 2L << 30;
    /** Fits about 50 Helm applications with ten 1 MiB releases each. */
    private static final long MAX_NAMESPACE_BYTES = 512L << 20;

    private final Account heap;
    private final Account whole;

    StoreBudget(Limits heap, Limits whole) {
        this.heap = new Account(heap, " small", StoredObject::heldBytes);
        this.whole = new Account(whole, "", StoredObject::sizeBytes);
    }

    record Limits(long maxBytes, long maxNamespaceBytes) {}

    static StoreBudget ofHeap(long maxHeapBytes) {
        long held = maxHeapBytes / HEAP_SHARE;
        return new StoreBudget(new Limits(held, held / NAMESPACE_SHARE), new Limits(MAX_BYTES, MAX_NAMESPACE_BYTES));
    }

    /** Returns why a change exceeds a limit, or empty if it fits. */
    String refusal(Change change) {
        String refusal = heap.refusal(change);
        return refusal.isEmpty() ? whole.refusal(change) : refusal;
    }

    void add(Change change) {
        heap.add(change, 1);
        whole.add(change, 1);
    }

    /** Reverts {@link #add(Change)} after a failed commit. */
    void undo(Change change) {
        heap.add(change, -1);
        whole.add(change, -1);
    }

    /** Counts an object loaded at startup. */
    void add(StoredObject object) {
        heap.add(object);
        whole.add(object);
    }

    /** Tracks one measure of size, in total and per namespace. */
    private static final class Account {
        private final Limits limits;
        private final String which;
        private final ToLongFunction<StoredObject> size;
        private final Map<String, Long> namespaces = new HashMap<>();
        private long bytes;

        Account(Limits limits, String which, ToLongFunction<StoredObject> size) {
            this.limits = limits;
            this.which = which;
            this.size = size;
        }

        String refusal(Change change) {
            long growth = growth(change);
            String namespace = change.object().key().namespace();
            long inNamespace = namespaces.getOrDefault(namespace, 0L) + growth;
            if (growth <= 0) {
                return "";
            }
            if (!namespace.isEmpty() && inNamespace > limits.maxNamespaceBytes()) {
                return "namespace " + namespace + " would hold " + inNamespace + " bytes of" + which
                        + " objects, accepted: at most " + limits.maxNamespaceBytes()
                        + "; delete objects of this namespace that are no longer needed";
            }
            return bytes + growth > limits.maxBytes()
                    ? "the server would hold " + (bytes + growth) + " bytes of" + which
                            + " objects, accepted: at most " + limits.maxBytes()
                            + "; delete objects that are no longer needed"
                    : "";
        }

        void add(Change change, int sign) {
            grow(change.object().key().namespace(), sign * growth(change));
        }

        void add(StoredObject object) {
            grow(object.key().namespace(), size.applyAsLong(object));
        }

        private void grow(String namespace, long growth) {
            bytes += growth;
            namespaces.merge(namespace, growth, (have, more) -> have + more);
        }

        private long growth(Change change) {
            StoredObject before = change.previous();
            long had = before == null ? 0 : size.applyAsLong(before);
            return (change.removed() ? 0 : size.applyAsLong(change.object())) - had;
        }
    }
}
