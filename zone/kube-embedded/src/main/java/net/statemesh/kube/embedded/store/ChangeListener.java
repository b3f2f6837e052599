// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.store;

/** Receives committed changes in revision order. It runs under the store's lock and must not block or throw. */
@FunctionalInterface
public interface ChangeListener {
    void changed(Change change);
}
