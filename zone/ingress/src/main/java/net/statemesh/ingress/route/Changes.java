// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import java.util.function.Consumer;

/** Passes every added or deleted object to one callback, and both versions of an updated one. */
record Changes<T>(Consumer<T> touched) implements ResourceEventHandler<T> {
    @Override
    public void onAdd(T added) {
        touched.accept(added);
    }

    @Override
    public void onUpdate(T before, T after) {
        touched.accept(before);
        touched.accept(after);
    }

    @Override
    public void onDelete(T deleted, boolean lastStateUnknown) {
        touched.accept(deleted);
    }
}
