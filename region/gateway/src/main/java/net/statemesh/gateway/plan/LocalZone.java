// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.plan;

import java.util.List;
import java.util.Map;
import java.util.Set;
import net.statemesh.api.region.ZoneProject;

/**
 * The state of this zone's API, as far as the region is concerned.
 *
 * @param domain {@code REGION.DOMAIN}
 * @param allowedZones those that the administrator allows
 * @param domainPeers those of them with which the administrator shares the domain
 * @param pinned for each local project, the identities of the remote projects that it has been connected to
 */
public record LocalZone(
        String name,
        String domain,
        Set<String> allowedZones,
        Set<String> domainPeers,
        List<Offer.Export> projects,
        Map<String, Map<ZoneProject, String>> pinned,
        List<Offer.Failover> failover,
        Offer.Edge edge) {
    /** Returns the projects and applications that name this peer, and the edge, which every peer receives. */
    public Offer offerTo(String zone) {
        return new Offer(
                name,
                projects.stream()
                        .map(each -> new Offer.Export(
                                each.project(),
                                each.id(),
                                each.allows().stream()
                                        .filter(peer -> peer.zone().equals(zone))
                                        .toList(),
                                each.pods(),
                                each.services()))
                        .filter(each -> !each.allows().isEmpty())
                        .toList(),
                failover.stream()
                        .filter(each -> each.partner().zone().equals(zone))
                        .toList(),
                edge);
    }
}
