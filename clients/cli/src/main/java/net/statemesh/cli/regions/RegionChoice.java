// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.regions;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.region.RegionNames;
import net.statemesh.api.region.ZoneProject;
import net.statemesh.cli.Session;
import net.statemesh.cli.chain.RegistryOption;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.projects.ProjectLookup;
import net.statemesh.directory.Capacity;
import net.statemesh.directory.RegionErrors;
import net.statemesh.directory.ZoneRanking;
import net.statemesh.directory.ZoneView;

/** Chooses the zones of a region for one application. An application that already runs in the region stays where it is. */
public final class RegionChoice {
    private final Session session;
    private final String region;
    private final String project;
    private final String application;
    private final KnownZones known;
    private final Map<String, ZoneMembership> reachable = new HashMap<>();
    private final Map<String, String> obstacles = new TreeMap<>();
    private final List<String> running = new ArrayList<>();
    private final List<String> uncertain = new ArrayList<>();

    public RegionChoice(Session session, String region, String project, String application) {
        this.session = session;
        this.region = region;
        this.project = project;
        this.application = RegionErrors.requireName("The application name", application);
        known = KnownZones.forFlag(session, "--region");
    }

    /** Returns at least {@code count} zones, and prints the reason for each zone of the region. It changes nothing. */
    public List<String> choose(int count, Capacity.Size replica, int replicas) {
        List<ZoneView> zones =
                ZoneListing.survey(new RegistryOption().read(session).requireRegion(region));
        zones.stream().filter(zone -> zone.entry().live()).forEach(zone -> inspect(zone.name()));
        List<String> chosen = new ArrayList<>(running);
        List<String> reasons = new ArrayList<>();
        for (ZoneRanking.Candidate zone : ZoneRanking.rank(zones, replica, replicas, obstacles)) {
            if (zone.eligible() && chosen.size() < count && !chosen.contains(zone.zone())) {
                chosen.add(zone.zone());
            }
            reasons.add("Zone " + zone.zone() + (chosen.contains(zone.zone()) ? " is chosen: " : " is not chosen: ")
                    + (running.contains(zone.zone()) ? application + " already runs there" : zone.reason()) + ".");
        }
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
        return chosen;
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
        String label = new ZoneProject(zones.getFirst(), project)
                .regionalLabel(application, new ZoneProject(zones.getLast(), project));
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
                        partner.map(other -> new ZoneProject(other, project).toString())
                                .orElse(null));
        try (ApiClient api = in(zone).api()) {
            api.mergePatch(ApiPaths.application(project, application), patch);
        }
    }

    private void inspect(String zone) {
        if (!known.names().contains(zone)) {
            obstacles.put(zone, "you are not logged in to it");
            return;
        }
        try (ApiClient api = in(zone).api()) {
            reachable.put(zone, ZoneMembership.read(api));
            if (api.find(ApiPaths.application(project, application)).isPresent()) {
                running.add(zone);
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
