// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.util.List;
import java.util.concurrent.Callable;
import net.statemesh.cli.ProjectOption;
import net.statemesh.cli.Session;
import net.statemesh.cli.application.ApplicationView;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.output.Listing;
import net.statemesh.cli.output.Listing.Column;
import net.statemesh.cli.output.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code apps usage} shows each replica's CPU and memory usage against its limits, and its network traffic. */
@Command(mixinStandardHelpOptions = true)
public final class UsageCommand implements Callable<Integer> {
    private static final Listing<ReplicaUsage> LISTING = new Listing<>(
            List.of(
                    Column.of("REPLICA", ReplicaUsage::replica),
                    Column.of("CPU", ReplicaUsage::cpu),
                    Column.of("MEMORY", ReplicaUsage::memory),
                    Column.of("SENT", ReplicaUsage::sent),
                    Column.of("RECEIVED", ReplicaUsage::received)),
            ReplicaUsage::replica,
            ReplicaUsage::document);

    private final Session session;

    @Mixin
    private final ApplicationName name = new ApplicationName();

    @Mixin
    private final ProjectOption project = new ProjectOption();

    @Mixin
    private final OutputOption output = new OutputOption();

    public UsageCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        try (ApiClient api = session.api()) {
            Applications applications = new Applications(api, project.name(session));
            ApplicationView application = applications.find(name.value());
            LISTING.print(
                    ReplicaUsage.of(applications, application),
                    output.format(),
                    session.console(),
                    "No replica of '" + application.name() + "' was measured yet: try again in a minute.");
        }
        return 0;
    }
}
