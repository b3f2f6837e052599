// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.catalog;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import net.statemesh.block.catalog.Host;
import net.statemesh.block.catalog.VolumeState;

/**
 * A part of the catalog, no older than the question.
 *
 * @param foundedAtMillis tells this catalog from one that began anew after a loss; 0 while it has never held anything
 * @param addresses of the nodes that have these volumes
 * @param unattended volumes without a head that the asking node is to look after
 * @param hosts for the controller, and so are the reports of those that answer, and the voters: none while they change
 */
public record View(
        long foundedAtMillis,
        List<VolumeState> volumes,
        Map<String, String> addresses,
        List<String> unattended,
        List<Host> hosts,
        Map<String, NodeReport> reports,
        List<String> voters) {
    public View {
        voters = Objects.requireNonNullElse(voters, List.of()); // a leader of an earlier version names none
    }

    public View(
            long foundedAtMillis,
            List<VolumeState> volumes,
            Map<String, String> addresses,
            List<String> unattended,
            List<Host> hosts,
            Map<String, NodeReport> reports) {
        this(foundedAtMillis, volumes, addresses, unattended, hosts, reports, List.of());
    }

    public Optional<VolumeState> find(String id) {
        return volumes.stream().filter(volume -> volume.id().equals(id)).findFirst();
    }
}
