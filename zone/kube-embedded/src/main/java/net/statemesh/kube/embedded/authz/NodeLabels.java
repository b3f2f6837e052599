// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.authz;

import java.util.List;

/**
 * The labels that a node may not change on itself, because other components trust them.
 *
 * @param given labels that the node may never set or change
 * @param saidOnce labels that the node may add, but not change or remove
 */
public record NodeLabels(List<String> given, List<String> saidOnce) {
    public NodeLabels {
        given = List.copyOf(given);
        saidOnce = List.copyOf(saidOnce);
    }
}
