// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.regions;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.region.FailoverProject;
import net.statemesh.api.region.RegionNames;
import net.statemesh.api.region.ZoneProject;
import net.statemesh.cli.Session;
import net.statemesh.cli.chain.RegistryOption;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.projects.ProjectLookup;
import net.statemesh.directory.Capacity;
import net.statemesh.directory.RegionErrors;
import net.statemesh.directory.ZonePairs;
import net.statemesh.directory.ZoneRanking;
import net.statemesh.directory.ZoneView;

/**
 * Chooses the zones of a region for one application. It keeps every reachable zone in which the application already
 * runs. One thread calls {@link #choose} once, before the other methods.
 */
public final class RegionChoice {
    private final Session session;
    private final String region;
    private final String project;
    private final String application;
    private final KnownZones known;
    private final Map<String, ZoneMembership> reachable = new HashMap<>();
    private final Map<String, String> obstacles = new TreeMap<>();
    private final List<String> running = new ArrayList<>();
    private final List<String> partners = new ArrayList<>();
    private final List<String> uncertain = new ArrayList<>();

    public RegionChoice(Session session, String region, String project, String application) {
        this.session = session;
        this.region = region;
        this.project = project;
        this.application = RegionErrors.requireName("The application name", application);
        known = KnownZones.forFlag(session, "--region");
    }

    /**
     * Returns at least one zone, or two for failover, or else throws. It prints the reason for each zone, and changes
     * nothing.
     */
    public List<String> choose(boolean failover, Capacity.Size replica, int replicas) {
        return choose(failover, replica, replica, replicas);
    }

    /** Chooses the zones for replicas that reserve {@code replica} on a node, and pay for {@code charged}. */
    public List<String> choose(boolean failover, Capacity.Size replica, Capacity.Size charged, int replicas) {
        List<ZoneView> zones =
                ZoneListing.survey(new RegistryOption().read(session).requireRegion(region));
        zones.stream().filter(zone -> zone.entry().live()).forEach(zone -> inspect(zone.name()));
        List<ZoneRanking.Candidate> ranked = ZoneRanking.rank(zones, replica, charged, replicas, obstacles);
        List<String> candidates = Stream.concat(
                        running.stream(),
                        ranked.stream().filter(ZoneRanking.Candidate::eligible).map(ZoneRanking.Candidate::zone))
                .distinct()
                .toList();
        int count = failover ? 2 : 1;
        Optional<List<String>> connected = Optional.empty();
        if (failover) {
            candidates = keepingPartner(candidates);
            connected = new ZonePairs(zones).first(candidates, running);
        }
        List<String> chosen = connected.orElse(
                candidates.stream().limit(Math.max(count, running.size())).toList());
        List<String> reasons = ranked.stream()
                .map(zone -> "Zone " + zone.zone()
                        + (chosen.contains(zone.zone()) ? " is chosen: " : " is not chosen: ")
                        + (running.contains(zone.zone()) ? application + " already runs there" : zone.reason()) + ".")
                .toList();
        if (chosen.size() < count) {
            throw new StateMeshException(
                    RegionErrors.NO_FIT,
                    application + " needs " + count + " of the zones in region " + region + ", and " + chosen.size()
                            + " can run it.",
                    reasons,
                    List.of("statemesh regions info " + region, "or name one zone with --zone"));
        }
        reasons.forEach(reason -> session.console().progress("  " + reason));
        uncertain.forEach(zone -> session.console()
                .progress("  warning: if " + application + " also runs in zone " + zone + ", it is not updated there"));
        if (failover && connected.isEmpty()) {
            session.console()
                    .progress("  warning: failover works only after the administrators have connected "
                            + String.join(" and ", chosen) + " with 'statemesh peers allow'");
        }
        return chosen;
    }

    /**
     * Throws if the present partner cannot run the application, because another one would change the regional host
     * name.
     */
    private List<String> keepingPartner(List<String> candidates) {
        for (String partner : partners) {
            if (!candidates.contains(partner)) {
                throw RegionErrors.error(
                        RegionErrors.NO_FIT,
                        application + " fails over to zone " + partner + ", which cannot run it now.",
                        "to update only the available zone, leave out --failover",
                        "to choose a new partner and get a new regional URL, deploy with --no-failover first");
            }
        }
        return candidates.stream()
                .filter(zone -> partners.isEmpty() || partners.contains(zone) || running.contains(zone))
                .toList();
    }

    public Session in(String zone) {
        return session.in(known.require(zone).folder());
    }

    /** Returns the URL that the application gets with failover between these zones. */
    public String regionalUrl(List<String> zones) {
        List<ZoneMembership> pair = zones.stream().map(reachable::get).toList();
        if (pair.size() != 2 || !pair.getFirst().domain().equals(pair.getLast().domain())) {
            throw RegionErrors.error(
                    RegionErrors.NO_FIT,
                    "Failover needs exactly two zones with the same base domain, but " + application + " would run in "
                            + pair.stream()
                                    .map(each -> each.zone() + "." + each.domain())
                                    .collect(Collectors.joining(", "))
                            + ".",
                    "deploy it to two such zones with --zone, and then repeat this command");
        }
        String label = projectIn(zones.getFirst()).regionalLabel(application, projectIn(zones.getLast()));
        return ("https://" + label + "." + region + "." + pair.getFirst().domain() + ":"
                        + pair.getFirst().httpsPort())
                .replaceFirst(":443$", "");
    }

    /** Sets the partner of the application in one zone, or removes it. */
    public void setPartner(String zone, Optional<String> partner) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.withObject("/metadata/annotations")
                .put(
                        RegionNames.FAILOVER,
                        partner.map(other -> projectIn(other).toString()).orElse(null));
        try (ApiClient api = in(zone).api()) {
            api.mergePatch(ApiPaths.application(project, application), patch);
        }
    }

    private FailoverProject projectIn(String zone) {
        try (ApiClient api = in(zone).api()) {
            return new FailoverProject(
                    new ZoneProject(zone, project),
                    api.get(ApiPaths.project(project)).at("/metadata/uid").asText());
        }
    }

    private void inspect(String zone) {
        if (!known.names().contains(zone)) {
            obstacles.put(zone, "you are not logged in to it");
            return;
        }
        try (ApiClient api = in(zone).api()) {
            reachable.put(zone, ZoneMembership.read(api));
            Optional<JsonNode> present = api.find(ApiPaths.application(project, application));
            if (present.isPresent()) {
                running.add(zone);
                FailoverProject.parse(present.get()
                                .at("/metadata/annotations")
                                .path(RegionNames.FAILOVER)
                                .asText())
                        .ifPresent(partner -> partners.add(partner.name().zone()));
            } else {
                ProjectLookup.require(api, project);
            }
        } catch (StateMeshException e) {
            obstacles.put(zone, e.sentence().replaceFirst("\\.$", ""));
            if (!reachable.containsKey(zone)) {
                uncertain.add(zone);
            }
        }
    }
}
