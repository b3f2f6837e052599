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
import net.statemesh.join.protocol.Allocatable;
import net.statemesh.launcher.invitation.Invitation;
import net.statemesh.launcher.invitation.InvitationFile;
import net.statemesh.launcher.invitation.NodeInvitation;
import net.statemesh.launcher.invitation.ZoneInvitation;
import net.statemesh.launcher.join.EdgeJoin;
import net.statemesh.launcher.join.EnrolledJoin;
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

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "Node name (default: the name in the invitation, or else the host name).")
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

    @Option(
            names = "--binaries",
            paramLabel = "DIR",
            description =
                    "Folder with the kubelet, a SHA256SUMS file, and optionally runc and containerd (default: the previous folder, or the pinned release).")
    private @Nullable Path binaries;

    @Option(names = "--no-install", description = "Fail if system packages are missing instead of installing them.")
    private boolean noInstall;

    @Option(
            names = "--cgroup-root",
            paramLabel = "CGROUP",
            description = "Existing cgroup under which the pods run (default: the root cgroup).")
    private String cgroupRoot = "";

    @Mixin
    private final OperatorOptions settings = new OperatorOptions();

    @Mixin
    private final ResourceOptions resources = new ResourceOptions();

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
        ZoneInvitation invitation =
                InvitationFile.readAny(zone, session.environment().in(), List.of(Path.of(""), Places.SETTINGS));
        session.console().progress("Joining the zone " + invitation.zone());
        Optional<Join.Joined> joined = switch (invitation) {
            case Invitation cluster -> join(cluster);
            case NodeInvitation single -> enroll(single);
        };
        session.console()
                .progress(
                        joined.isEmpty()
                                ? "  nothing was changed"
                                : invitation instanceof NodeInvitation single && single.edge()
                                        ? "\n  Next: statemesh host status"
                                        : "\n  Next: statemesh node status · statemesh node earnings");
        if (output.format().isDocument()) {
            session.console()
                    .result(Documents.render(
                            output.format(), joined.isPresent() ? joined.get() : Map.of("zone", invitation.zone())));
        }
        return 0;
    }

    private Optional<Join.Joined> join(Invitation invitation) throws IOException, InterruptedException {
        InapplicableOptions.reject(
                command, "an invitation to an existing cluster", "--binaries", "--cgroup-root", "--cpu", "--memory");
        OperatorOptions.reject(command, "an invitation to an existing cluster");
        return new Join(invitation, new Join.Wishes(name, address, operatorKey), timeout.steps(session)).run(dryRun);
    }

    private Optional<Join.Joined> enroll(NodeInvitation invitation) throws IOException, InterruptedException {
        InapplicableOptions.reject(command, "this invitation, because the zone assigns the address", "--address");
        if (!invitation.node().equals(name)) {
            InapplicableOptions.reject(
                    command, "this invitation, which is for the name " + invitation.node(), "--name");
        }
        if (invitation.edge()) {
            InapplicableOptions.reject(
                    command, "an edge machine", "--operator-key", "--binaries", "--cgroup-root", "--cpu", "--memory");
            OperatorOptions.reject(command, "an edge machine");
            return new EdgeJoin(invitation, !noInstall, timeout.steps(session)).run(dryRun);
        }
        EnrolledJoin.Options options = new EnrolledJoin.Options(
                Optional.ofNullable(operatorKey),
                !noInstall,
                resources.limit(Allocatable.LARGEST),
                settings.given(
                        cgroupRoot,
                        binaries == null ? "" : binaries.toAbsolutePath().toString()));
        return new EnrolledJoin(invitation, options, timeout.steps(session)).run(dryRun);
    }
}
