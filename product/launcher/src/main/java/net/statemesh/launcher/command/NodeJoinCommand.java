// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.launcher.invitation.Invitation;
import net.statemesh.launcher.invitation.InvitationFile;
import net.statemesh.launcher.join.Join;
import net.statemesh.launcher.join.Places;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code statemesh node join}. */
@Command(
        description =
                "Checks this machine, creates its keys, registers its tower, and joins the zone's cluster. Run it again to resume after an interruption.",
        mixinStandardHelpOptions = true)
public final class NodeJoinCommand implements Callable<Integer> {
    private final Session session;

    @Spec
    private CommandSpec command = CommandSpec.create();

    @Parameters(
            paramLabel = "ZONE",
            description =
                    "The zone's invitation: a file, - for standard input, or NAME for NAME.invitation here or in /etc/statemesh.")
    private String zone = "";

    @Option(names = "--name", paramLabel = "NAME", description = "Node name (default: the host name).")
    private @Nullable String name;

    @Option(
            names = "--address",
            paramLabel = "IP",
            converter = IpAddress.class,
            description = "IP address at which the zone reaches this machine (default: detected by the kubelet).")
    private @Nullable String address;

    @Option(
            names = "--operator-key",
            paramLabel = "FILE",
            description = "File with the operator's private key as 64 hexadecimal digits (default: create a new key).")
    private @Nullable Path operatorKey;

    @Option(names = "--dry-run", description = "Run the checks and change nothing.")
    private boolean dryRun;

    @Mixin
    private final StepTimeout timeout = new StepTimeout();

    @Mixin
    private final OutputOption output = new OutputOption();

    public NodeJoinCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        RootOnly.require(session, command, "only root can set up the services of a node.");
        Invitation invitation =
                InvitationFile.read(zone, session.environment().in(), List.of(Path.of(""), Places.SETTINGS));
        session.console().progress("Joining the zone " + invitation.zone());
        Optional<Join.Joined> joined =
                new Join(invitation, new Join.Wishes(name, address, operatorKey), timeout.steps(session)).run(dryRun);
        session.console()
                .progress(
                        joined.isEmpty()
                                ? "  nothing was changed"
                                : "\n  Next: statemesh node status · statemesh node earnings");
        if (output.format().isDocument()) {
            session.console()
                    .result(Documents.render(
                            output.format(), joined.isPresent() ? joined.get() : Map.of("zone", invitation.zone())));
        }
        return 0;
    }
}
