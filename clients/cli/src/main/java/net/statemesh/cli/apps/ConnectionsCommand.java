// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import net.statemesh.api.Reason;
import net.statemesh.cli.ProjectOption;
import net.statemesh.cli.Session;
import net.statemesh.cli.application.ApplicationView;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.output.Ages;
import net.statemesh.cli.output.Listing;
import net.statemesh.cli.output.Listing.Column;
import net.statemesh.cli.output.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code apps connections} lists an application's incoming and outgoing connections that network policies refused. */
@Command(mixinStandardHelpOptions = true)
public final class ConnectionsCommand implements Callable<Integer> {
    private final Session session;

    @Mixin
    private final ApplicationName name = new ApplicationName();

    @Mixin
    private final ProjectOption project = new ProjectOption();

    @Mixin
    private final OutputOption output = new OutputOption();

    public ConnectionsCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        try (ApiClient api = session.api()) {
            Applications applications = new Applications(api, project.name(session));
            ApplicationView application = applications.find(name.value());
            Instant now = Instant.now();
            Listing<EventView> listing = new Listing<>(
                    List.of(
                            Column.of("AGE", event -> Ages.since(event.time(), now)),
                            Column.of("TIMES", event -> Integer.toString(event.count())),
                            Column.of("REPLICA", EventView::about),
                            Column.of("REFUSED", EventView::message)),
                    EventView::about,
                    EventView::document);
            listing.print(
                    EventView.of(api, applications.project(), Set.of(), application).stream()
                            .filter(event -> event.reason().equals(Reason.CONNECTION_REFUSED))
                            .toList(),
                    output.format(),
                    session.console(),
                    "No network policy refused a connection of '" + application.name() + "' in the last hour.");
        }
        return 0;
    }
}
