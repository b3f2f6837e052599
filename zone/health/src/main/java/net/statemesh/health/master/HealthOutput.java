// SPDX-License-Identifier: Apache-2.0
package net.statemesh.health.master;

import java.util.List;
import net.statemesh.health.protocol.Assignment;
import net.statemesh.health.protocol.Envelope;

/** An action that the master must perform. */
public sealed interface HealthOutput {
    record Send(Envelope envelope) implements HealthOutput {}

    record Judged(Verdict verdict) implements HealthOutput {}

    /**
     * Reports that death verdicts are suspended or resumed. They are suspended while most nodes are silent, because the
     * master's network may have failed.
     *
     * @param heard how many {@code members} were recently reached
     */
    record Withheld(boolean withheld, int heard, int members) implements HealthOutput {}

    /**
     * Publishes a node's assignment through the API.
     *
     * @param groups the groups that may have granted its lease, which a new master needs
     */
    record Assign(int node, Assignment assignment, List<Group> groups) implements HealthOutput {
        public Assign {
            groups = List.copyOf(groups);
        }
    }

    /** The node has certainly released its exclusive resources, so other nodes may take them. */
    record Fenced(int node) implements HealthOutput {}
}
