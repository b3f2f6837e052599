// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import net.statemesh.api.ApiWord;
import net.statemesh.api.application.EnvVariable;
import net.statemesh.cli.ProjectOption;
import net.statemesh.cli.Session;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.application.RunView;
import net.statemesh.cli.application.Runs;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.output.Ages;
import net.statemesh.cli.output.Listing;
import net.statemesh.cli.output.Listing.Column;
import net.statemesh.cli.output.OutputOption;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code runs list}. */
@Command(mixinStandardHelpOptions = true)
public final class ListRuns implements Callable<Integer> {
    private final Session session;

    @Option(
            names = {"-a", "--app"},
            paramLabel = "NAME",
            description = "List only the runs of this application.")
    private @Nullable String application;

    @Mixin
    private final ProjectOption project = new ProjectOption();

    @Mixin
    private final OutputOption output = new OutputOption();

    public ListRuns(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        try (ApiClient api = session.api()) {
            String name = project.name(session);
            String wanted = application == null
                    ? null
                    : new Applications(api, name).find(application).name();
            List<RunView> runs = new Runs(api, name)
                    .all().stream()
                            .filter(run ->
                                    wanted == null || wanted.equals(run.spec().application()))
                            .toList();
            listing(Instant.now())
                    .print(runs, output.format(), session.console(), "No runs: statemesh run IMAGE -- COMMAND");
        }
        return 0;
    }

    private static Listing<RunView> listing(Instant now) {
        return new Listing<>(
                List.of(
                        Column.of("NAME", RunView::name),
                        Column.wide("OF", RunView::of),
                        Column.of("CAUSE", RunView::cause),
                        Column.of("PHASE", run -> ApiWord.of(run.status().phase())),
                        Column.of("AGE", run -> Ages.since(run.created(), now)),
                        Column.wide(
                                "COMMAND",
                                run -> EnvVariable.unescaped(
                                        String.join(" ", run.spec().command()))),
                        Column.of("WHY", RunView::why)),
                RunView::name,
                RunView::document);
    }
}
