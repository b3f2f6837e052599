// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import net.statemesh.api.region.ZoneProject;
import net.statemesh.gateway.plan.PeerStatus.State;
import org.jspecify.annotations.Nullable;

/** Links the projects that allow each other, unless the remote one was recreated since it was pinned. */
public final class ProjectLinks {
    /** All pods of the two projects may exchange traffic, as far as their network policies allow. */
    public record Link(Offer.Export local, String zone, Offer.Export remote) {}

    private record Request(Offer.Export project, ZoneProject peer, String pinned) {
        /** Returns the remote project, if it allows this one. */
        Optional<Offer.Export> remote(String home, @Nullable RemoteZone zone) {
            ZoneProject self = new ZoneProject(home, project.project());
            return Optional.ofNullable(zone).flatMap(RemoteZone::offer).stream()
                    .flatMap(offer -> offer.projects().stream())
                    .filter(each -> each.project().equals(peer.project())
                            && each.allows().contains(self))
                    .findFirst();
        }
    }

    private final List<Link> links = new ArrayList<>();
    private final Map<String, Map<String, PeerStatus>> statuses = new TreeMap<>();
    private ImportSize imported = ImportSize.ZERO;

    /**
     * {@code zones} has an entry for each zone that the administrator allows. At the limits, the largest remote
     * projects are refused.
     */
    public ProjectLinks(LocalZone local, Map<String, RemoteZone> zones) {
        local.projects().stream()
                .flatMap(project -> project.allows().stream()
                        .map(peer -> new Request(
                                project,
                                peer,
                                local.pinned()
                                        .getOrDefault(project.project(), Map.of())
                                        .getOrDefault(peer, ""))))
                .map(request -> Map.entry(
                        request,
                        request.remote(local.name(), zones.get(request.peer.zone()))
                                .map(ImportSize::of)
                                .orElse(ImportSize.ZERO)
                                .share()))
                .sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .forEachOrdered(request -> statuses.computeIfAbsent(request.project.project(), _ -> new TreeMap<>())
                        .put(request.peer.key(), connect(local.name(), request, zones.get(request.peer.zone()))));
    }

    public List<Link> links() {
        return links;
    }

    /** Returns the state of each peer, by local project and then by {@link ZoneProject#key}. */
    public Map<String, Map<String, PeerStatus>> statuses() {
        return statuses;
    }

    private PeerStatus connect(String home, Request request, @Nullable RemoteZone zone) {
        ZoneProject peer = request.peer;
        if (zone == null) {
            return new PeerStatus(
                    State.WAITING,
                    "the administrator of " + home + " has not allowed zone " + peer.zone(),
                    request.pinned);
        }
        if (zone.offer().isEmpty()) {
            return new PeerStatus(
                    zone.status().state(),
                    "zone " + peer.zone() + ": " + zone.status().reason(),
                    request.pinned);
        }
        Offer.Export remote = request.remote(home, zone).orElse(null);
        if (remote == null) {
            return new PeerStatus(
                    State.WAITING,
                    "it has not allowed " + new ZoneProject(home, request.project.project()),
                    request.pinned);
        }
        if (!request.pinned.isEmpty() && !request.pinned.equals(remote.id())) {
            return new PeerStatus(
                    State.REFUSED,
                    "it was created again and may have a new owner; revoke it and allow it again",
                    request.pinned);
        }
        ImportSize total = imported.plus(ImportSize.of(remote));
        if (total.share() > 1) {
            return new PeerStatus(
                    State.REFUSED, "this zone has reached its limit of remote pods or Services", request.pinned);
        }
        imported = total;
        links.add(new Link(request.project, peer.zone(), remote));
        return new PeerStatus(zone.status().state(), zone.status().reason(), remote.id());
    }
}
