// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.members;

import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.Callable;
import net.statemesh.api.SystemNames;
import net.statemesh.api.access.LoginErrors;
import net.statemesh.api.access.UserNames;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.ProjectOption;
import net.statemesh.cli.Session;
import net.statemesh.cli.access.AuditTrail;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.output.Listing;
import net.statemesh.cli.output.Listing.Column;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.cli.projects.ProjectLookup;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code audit}. */
@Command(
        mixinStandardHelpOptions = true,
        footer = {"", "Changes appear after about a second, and are kept for 30 days."})
final class ShowAudit implements Callable<Integer> {
    private final Session session;

    @Mixin
    private final ProjectOption project = new ProjectOption();

    @Option(
            names = "--zone-wide",
            description =
                    "Show the changes outside of projects, such as those to users and nodes (administrators only).")
    private boolean zoneWide;

    @Option(names = "--user", paramLabel = "USER", description = "Show only this user's changes.")
    private @Nullable String user;

    @Option(names = "--limit", paramLabel = "N", description = "Show the newest N entries (default: 100).")
    private int limit = 100;

    @Mixin
    private final OutputOption output = new OutputOption();

    ShowAudit(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        if (limit < 1 || limit > AuditTrail.MAX_ENTRIES) {
            throw LoginErrors.error(
                    CliErrors.USAGE, "--limit is " + limit + ", but must be from 1 to " + AuditTrail.MAX_ENTRIES + ".");
        }
        try (ApiClient api = session.api()) {
            String namespace = zoneWide ? SystemNames.NAMESPACE : project.name(session);
            if (!zoneWide) {
                ProjectLookup.require(api, namespace);
            }
            List<AuditTrail.Entry> entries = new AuditTrail(api, namespace)
                    .read().stream()
                            .filter(entry -> user == null || entry.user().equals(UserNames.canonical(user)))
                            .limit(limit)
                            .toList();
            new Listing<AuditTrail.Entry>(
                            List.of(
                                    Column.of(
                                            "TIME",
                                            entry -> entry.time()
                                                    .truncatedTo(ChronoUnit.SECONDS)
                                                    .toString()),
                                    Column.of("USER", AuditTrail.Entry::user),
                                    Column.of("ACTION", AuditTrail.Entry::verb),
                                    Column.of("OBJECT", entry -> (entry.resource() + " " + entry.name()).strip())),
                            AuditTrail.Entry::id,
                            AuditTrail.Entry::document)
                    .print(
                            entries,
                            output.format(),
                            session.console(),
                            "No changes are recorded. A zone on an existing cluster has no audit trail.");
        }
        return 0;
    }
}
