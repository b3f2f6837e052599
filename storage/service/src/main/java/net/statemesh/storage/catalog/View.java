// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.catalog;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.block.catalog.Host;
import net.statemesh.block.catalog.VolumeState;

/**
 * A part of the catalog, no older than the question.
 *
 * @param foundedAtMillis tells this catalog from one that began anew after a loss; 0 while it has never held anything
 * @param addresses of the nodes that have these volumes
 * @param unattended volumes without a head that the asking node is to look after
 * @param hosts for the controller, and so are the reports of those that answer
 */
public record View(
        long foundedAtMillis,
        List<VolumeState> volumes,
        Map<String, String> addresses,
        List<String> unattended,
        List<Host> hosts,
        Map<String, NodeReport> reports) {
    public Optional<VolumeState> find(String id) {
        return volumes.stream().filter(volume -> volume.id().equals(id)).findFirst();
    }
}
