// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import java.util.function.Consumer;

/** Tells of an object as it was and as it is, whatever happened to it. */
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
