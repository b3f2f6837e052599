// SPDX-License-Identifier: Apache-2.0
package net.statemesh.health.master;

import java.util.List;

/** A node's watchers under one assignment version. */
public record Group(long version, List<Integer> watchers) {
    public Group {
        watchers = List.copyOf(watchers);
    }
}
