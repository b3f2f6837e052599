// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.catalog;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import net.statemesh.block.catalog.Host;
import net.statemesh.block.catalog.VolumeState;

/**
 * A part of the catalog that is at least as recent as the query. Only the controller receives hosts, reports and
 * voters.
 *
 * @param foundedAtMillis distinguishes this catalog from a recreated one; 0 until its first entry
 * @param addresses the addresses of these volumes' nodes
 * @param unattended volumes for which the caller should start a maintenance primary
 * @param voters empty during a change of voters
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
        voters = Objects.requireNonNullElse(voters, List.of()); // earlier versions send none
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
