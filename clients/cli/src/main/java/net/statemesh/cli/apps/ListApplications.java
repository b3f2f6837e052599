// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import net.statemesh.cli.ProjectOption;
import net.statemesh.cli.Session;
import net.statemesh.cli.application.ApplicationView;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.output.Ages;
import net.statemesh.cli.output.Listing;
import net.statemesh.cli.output.Listing.Column;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.cli.projects.ProjectLookup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code apps list}. */
@Command(mixinStandardHelpOptions = true)
public final class ListApplications implements Callable<Integer> {
    private final Session session;

    @Mixin
    private final ProjectOption project = new ProjectOption();

    @Mixin
    private final OutputOption output = new OutputOption();

    @Option(
            names = {"-A", "--all-projects"},
            description = "List the applications of all projects that you can access.")
    private boolean allProjects;

    @Option(names = "--all-zones", description = "List the applications in every zone of 'statemesh zones list'.")
    private boolean allZones;

    public ListApplications(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        if (allZones) {
            String name = project.name(session);
            AllZones.list(
                    session,
                    output.format(),
                    each -> allProjects || each.project().equals(name));
            return 0;
        }
        try (ApiClient api = session.api()) {
            List<ApplicationView> applications = allProjects
                    ? ProjectLookup.allApplications(api).stream()
                            .map(ApplicationView::of)
                            .sorted(Comparator.comparing(ApplicationView::project)
                                    .thenComparing(ApplicationView::name))
                            .toList()
                    : new Applications(api, project.name(session)).all();
            listing(Instant.now(), allProjects).print(applications, output.format(), session.console(), nothing());
        }
        return 0;
    }

    static Listing<ApplicationView> listing(Instant now, boolean withProject) {
        return new Listing<>(columns(now, withProject), ApplicationView::name, ApplicationView::document);
    }

    static List<Column<ApplicationView>> columns(Instant now, boolean withProject) {
        List<Column<ApplicationView>> columns = new ArrayList<>();
        if (withProject) {
            columns.add(Column.of("PROJECT", ApplicationView::project));
        }
        columns.add(Column.of("NAME", ApplicationView::name));
        columns.add(Column.of("PHASE", ApplicationView::phaseOrPending));
        columns.add(Column.of("READY", ApplicationView::ready));
        columns.add(Column.of("AGE", app -> Ages.since(app.created(), now)));
        columns.add(Column.wide("ID", ApplicationView::id));
        columns.add(Column.wide("IMAGE", ApplicationView::image));
        columns.add(Column.wide("REASON", app -> app.reason().isEmpty() ? "-" : app.reason()));
        columns.add(Column.of("URL", ApplicationView::url));
        return columns;
    }

    private String nothing() {
        return allProjects
                ? "No applications yet. Next: statemesh apps deploy NAME --image REF"
                : "No applications in project '" + project.name(session)
                        + "' yet. Next: statemesh apps deploy NAME --image REF";
    }
}
