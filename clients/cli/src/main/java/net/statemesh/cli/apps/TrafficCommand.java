// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import net.statemesh.api.Reason;
import net.statemesh.cli.ProjectOption;
import net.statemesh.cli.Session;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.output.Ages;
import net.statemesh.cli.output.Listing;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.machine.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code apps traffic} lists the clients that routers refused for an application, and the rule that applied. */
@Command(mixinStandardHelpOptions = true)
public final class TrafficCommand implements Callable<Integer> {
    private final Session session;

    @Mixin
    private final ApplicationName name = new ApplicationName();

    @Mixin
    private final ProjectOption project = new ProjectOption();

    @Mixin
    private final OutputOption output = new OutputOption();

    /** The refusals of one client for one reason, summed over all routers. */
    record Refused(String client, String why, long times, String last) {
        static Refused of(EventView event) {
            String[] parts = event.message().split(": ", 2);
            return new Refused(parts[0], parts[parts.length - 1], event.count(), event.time());
        }

        Refused plus(Refused later) {
            return new Refused(client, why, times + later.times, later.last);
        }
    }

    public TrafficCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        try (ApiClient api = session.api()) {
            String application = new Applications(api, project.name(session))
                    .find(name.value())
                    .name();
            List<Refused> refused = EventView.of(api, project.name(session), application::equals).stream()
                    .filter(event -> event.reason().equals(Reason.TRAFFIC_REFUSED))
                    .collect(Collectors.toMap(EventView::message, Refused::of, Refused::plus))
                    .values()
                    .stream()
                    .sorted(Comparator.comparingLong(Refused::times).reversed())
                    .toList();
            Instant now = Instant.now();
            new Listing<Refused>(
                            List.of(
                                    Listing.Column.of("CLIENT", Refused::client),
                                    Listing.Column.of("TIMES", each -> Long.toString(each.times())),
                                    Listing.Column.of("LAST", each -> Ages.since(each.last(), now)),
                                    Listing.Column.of("WHY", Refused::why)),
                            Refused::client,
                            Json::tree)
                    .print(
                            refused,
                            output.format(),
                            session.console(),
                            "No router refused a request for '" + application + "' in the last hour.");
        }
        return 0;
    }
}
