// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import net.statemesh.storage.catalog.Directory;
import net.statemesh.storage.catalog.View;

/** Which nodes have a storage service, and which of them vote. */
public interface Membership {
    Directory directory();

    int nodes();

    /** Told what the catalog's leader knows, whenever it has answered. */
    default void surveyed(View zone) {}

    /** Of a zone on one machine. */
    record Fixed(Directory directory, int nodes) implements Membership {}
}
