// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.cli.application.ApplicationView;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.output.Format;
import net.statemesh.cli.output.Listing;
import net.statemesh.cli.output.Listing.Column;
import net.statemesh.cli.projects.ProjectLookup;
import net.statemesh.cli.regions.KnownZones;
import net.statemesh.directory.RegionErrors;

/** {@code apps list --all-zones}. A zone that fails does not hide the others, but the command then fails too. */
final class AllZones {
    private static final int MAX_CONCURRENT_ZONES = 16;

    private record Row(String zone, ApplicationView application) {}

    private AllZones() {}

    static void list(Session session, Format format, Predicate<ApplicationView> wanted) {
        KnownZones known = KnownZones.forFlag(session, "--all-zones");
        Queue<String> failures = new ConcurrentLinkedQueue<>();
        List<Row> rows = known.names().stream()
                .gather(Gatherers.mapConcurrent(MAX_CONCURRENT_ZONES, zone -> {
                    try (ApiClient api =
                            session.in(known.require(zone).folder()).api()) {
                        return ProjectLookup.allApplications(api).stream()
                                .map(ApplicationView::of)
                                .filter(wanted)
                                .sorted(Comparator.comparing(ApplicationView::project)
                                        .thenComparing(ApplicationView::name))
                                .map(each -> new Row(zone, each))
                                .toList();
                    } catch (StateMeshException e) {
                        failures.add(zone + ": " + e.sentence());
                        return List.<Row>of();
                    }
                }))
                .flatMap(List::stream)
                .toList();
        List<Column<Row>> columns = new ArrayList<>(List.of(Column.of("ZONE", Row::zone)));
        ListApplications.columns(Instant.now(), true)
                .forEach(column -> columns.add(new Column<>(
                        column.heading(), column.wide(), row -> column.cell().apply(row.application))));
        new Listing<>(
                        columns,
                        row -> row.zone + "/" + row.application.name(),
                        row -> row.application.document().put("zone", row.zone))
                .print(rows, format, session.console(), "No applications were found in your zones.");
        if (!failures.isEmpty()) {
            throw new StateMeshException(
                    RegionErrors.INCOMPLETE,
                    "The list is incomplete, because some zones could not be read.",
                    failures.stream().sorted().toList(),
                    List.of("statemesh zones list"));
        }
    }
}
