// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.time.Clock;
import java.util.concurrent.Callable;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.cli.status.HealthPage;
import net.statemesh.launcher.status.StatusReport;
import net.statemesh.launcher.status.StatusSource;
import net.statemesh.launcher.status.ZoneStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code statemesh status}: exit code 0 when the zone is ready, else 2. */
@Command(
        description =
                "It works on a control machine, on a node, in a local zone and with the administrator's credentials. It exits with code 2 if a check fails.",
        mixinStandardHelpOptions = true)
public final class StatusCommand implements Callable<Integer> {
    private static final int NOT_READY = 2;

    private final Session session;

    @Spec
    private CommandSpec command = CommandSpec.create();

    @Mixin
    private final OutputOption output = new OutputOption();

    public StatusCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws Exception {
        StatusSource source = ZoneChoice.toCheck(session, command);
        if (!(source instanceof StatusSource.Local local)) {
            return new HealthPage(session.console()).print(source.report(), output);
        }
        ZoneStatus status = new StatusReport(local.folder()).look();
        if (output.format().isDocument()) {
            session.console().result(Documents.render(output.format(), status));
        } else {
            new StatusPage(session.console(), Clock.systemUTC().instant()).print(status);
        }
        return status.ready() ? 0 : NOT_READY;
    }
}
