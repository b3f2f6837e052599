// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.Confirmation;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.join.protocol.Allocatable;
import net.statemesh.launcher.invitation.InvitationFile;
import net.statemesh.launcher.invitation.NodeInvitation;
import net.statemesh.launcher.join.EdgeJoin;
import net.statemesh.launcher.join.EnrolledJoin;
import net.statemesh.launcher.join.Joined;
import net.statemesh.launcher.join.OpenJoin;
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
            arity = "0..1",
            paramLabel = "ZONE",
            description =
                    "With --network, the name of an open zone. Otherwise the zone's invitation: a file, - for standard input, or NAME for NAME.invitation here or in /etc/statemesh.")
    private String zone = "";

    @Option(
            names = "--network",
            paramLabel = "FILE",
            description =
                    "Network file of the chain that lists the zone. The machine locks a bond, and needs no invitation.")
    private @Nullable Path network;

    @Option(
            names = "--region",
            paramLabel = "REGION",
            description = "Instead of ZONE, join the open zone of this region that has the lowest latency.")
    private String region = "";

    @Option(
            names = "--rpc",
            paramLabel = "URL",
            description =
                    "JSON-RPC URL of a chain node that you trust (default: the network file's URLs, or else sync from its peers).")
    private @Nullable String rpc;

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "Node name (default: the name in the invitation; in an open zone, one from the node key).")
    private @Nullable String name;

    @Option(
            names = "--operator-key",
            paramLabel = "FILE",
            description = "File with the operator's private key as 64 hexadecimal digits (default: create a new key).")
    private @Nullable Path operatorKey;

    @Mixin
    private final OwnerKeyOption ownerKey = new OwnerKeyOption();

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
        if (network == null) {
            InapplicableOptions.reject(
                    command, "a join without --network FILE", "--region", "--rpc", "--owner-key", "--password-file");
        }
        if (zone.isEmpty() == region.isEmpty()) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "Specify either ZONE or --region.",
                    "statemesh node join INVITATION",
                    "statemesh node join ZONE --network FILE",
                    "statemesh node join --region REGION --network FILE");
        }
        RootOnly.require(session, command, "only root can set up the services of a node.");
        if (network != null) {
            return apply(network);
        }
        NodeInvitation invitation =
                InvitationFile.read(zone, session.environment().in(), List.of(Path.of(""), Places.SETTINGS));
        session.console().progress("Joining the zone " + invitation.zone());
        return report(
                invitation.zone(),
                enroll(invitation),
                invitation.edge() ? "statemesh host status" : "statemesh node status · statemesh node earnings");
    }

    private int apply(Path file) throws IOException, InterruptedException {
        OpenJoin.Request request = new OpenJoin.Request(
                zone,
                region,
                name == null ? "" : name,
                file.toAbsolutePath(),
                Optional.ofNullable(rpc),
                ownerKey.unlock(session, command),
                dryRun);
        session.console()
                .progress(zone.isEmpty() ? "Joining a zone of the region " + region : "Joining the zone " + zone);
        OpenJoin.Outcome outcome = new OpenJoin(
                        request, options(), question -> confirmation.given(session, question), timeout.steps(session))
                .run(timeout.chain(session));
        return report(
                outcome.zone(),
                outcome.joined(),
                "statemesh node reputation · statemesh node status · statemesh node earnings");
    }

    private int report(String zoneName, Optional<Joined> joined, String next) {
        session.console().progress(joined.isEmpty() ? "  nothing was changed" : "\n  Next: " + next);
        if (output.format().isDocument()) {
            session.console()
                    .result(Documents.render(
                            output.format(), joined.isPresent() ? joined.get() : Map.of("zone", zoneName)));
        }
        return 0;
    }

    private Optional<Joined> enroll(NodeInvitation invitation) throws IOException, InterruptedException {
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
        return new EnrolledJoin(invitation, options(), timeout.steps(session)).run(dryRun);
    }

    private EnrolledJoin.Options options() {
        return new EnrolledJoin.Options(
                Optional.ofNullable(operatorKey),
                !noInstall,
                resources.limit(Allocatable.LARGEST),
                settings.given(
                        cgroupRoot,
                        binaries == null ? "" : binaries.toAbsolutePath().toString()));
    }
}
