// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.Map;
import java.util.Set;
import net.statemesh.block.catalog.Command;
import net.statemesh.block.catalog.Host;
import net.statemesh.storage.catalog.Directory;
import net.statemesh.storage.catalog.Question;
import net.statemesh.storage.catalog.View;

/** Tracks which nodes have a storage service, and which of them vote. Implementations must be thread-safe. */
public interface Membership {
    Directory directory();

    int nodes();

    /** Called with the zone's nodes before each survey. */
    default void surveying(Map<String, Question.Standing> nodes) {}

    /** Called before each survey with the lowest tier of each volume that may use unvouched nodes. */
    default void allowing(Map<String, Host.Tier> lowestTiers) {}

    /** Called with each survey response from the catalog's leader. */
    default void surveyed(View zone) {}

    /** Wakes the storage services that a new volume needs. The caller repeats this until it returns true. */
    default boolean requestNodes(Command.Create volume) {
        return true;
    }

    /** Returns the storage services on control machines, which vote and store no replicas. */
    default Set<String> controlServices() {
        return Set.of();
    }

    /** Returns the nodes with a pod that uses a claim. Only voters on control machines need to know them. */
    default Set<String> nodesUsing(PersistentVolumeClaim claim) {
        return Set.of();
    }

    /** The membership of a local zone. */
    record Fixed(Directory directory, int nodes) implements Membership {}
}
