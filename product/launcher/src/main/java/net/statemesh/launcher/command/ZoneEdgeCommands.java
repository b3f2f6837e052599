// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CommandEntry;
import net.statemesh.cli.Confirmation;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.cli.output.Table;
import net.statemesh.cluster.checks.AddressCheck;
import net.statemesh.join.grant.EdgeMachines;
import net.statemesh.join.grant.NodeAdministration;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.control.ControlMember;
import net.statemesh.launcher.control.ControlMembers;
import net.statemesh.launcher.control.ControlReleases;
import net.statemesh.launcher.invitation.InvitationFile;
import net.statemesh.launcher.invitation.Inviter;
import net.statemesh.launcher.invitation.NodeInvitation;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.TcpProbe;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code statemesh zone edge}: the machines that run only routers and gateways. */
public final class ZoneEdgeCommands {
    private static final Duration INVITATION_LIFETIME = Duration.ofHours(24);

    private ZoneEdgeCommands() {}

    public static CommandEntry entry() {
        return CommandEntry.group(
                "edge",
                "Invite, list and remove edge machines, which run only routers and gateways.",
                CommandEntry.leaf("invite", "Create the invitation for an edge machine.", Invite::new),
                CommandEntry.leaf("list", "List the zone's edge machines and their health.", Listing::new),
                CommandEntry.leaf(
                        "remove", "Remove an edge machine from the zone, and revoke its certificate.", Remove::new));
    }

    abstract static class EdgeCommand implements Callable<Integer> {
        final Session session;

        @Option(
                names = "--kubeconfig",
                paramLabel = "FILE",
                description = "Kubeconfig of a cluster administrator (default: the one in the zone folder).")
        private @Nullable Path kubeconfig;

        EdgeCommand(Session session) {
            this.session = session;
        }

        abstract void run(KubernetesClient administrator, EdgeMachines machines);

        @Override
        public Integer call() {
            new Cluster(kubeconfig == null ? ZoneChoice.ofAnyKind(session).kubeconfig() : kubeconfig)
                    .administer(client -> {
                        if (!new NodeAdministration(client, Clock.systemUTC()).isAvailable()) {
                            throw new StateMeshException(
                                    LauncherErrors.BAD_OPTION,
                                    "only a zone with control machines can have edge machines.",
                                    "statemesh zone create --help");
                        }
                        run(client, new EdgeMachines(client, Clock.systemUTC()));
                    });
            return 0;
        }
    }

    @Command(
            description =
                    "Pass the file to 'statemesh node join' within 24 hours. Use only a machine that you control, because it receives the TLS keys of all applications.",
            mixinStandardHelpOptions = true)
    static final class Invite extends EdgeCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "Name of the new machine.")
        private String name = "";

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "FILE",
                description = "Output file, or - for standard output (default: NAME.invitation).")
        private @Nullable Path file;

        @Option(
                names = "--address",
                paramLabel = "IP",
                required = true,
                description = "IPv4 address at which visitors reach the machine. It cannot be changed later.")
        private String address = "";

        Invite(Session session) {
            super(session);
        }

        @Override
        void run(KubernetesClient administrator, EdgeMachines machines) {
            // Every zone's range includes the /16 of its mesh addresses.
            AddressCheck.requireUsable(
                    address,
                    Ipv4Range.of(ControlMembers.read(administrator).getFirst().meshAddress())
                            .widened(16));
            ControlReleases.requireUpgraded(
                    administrator,
                    Stream.concat(
                                    ControlMembers.read(administrator).stream().map(ControlMember::name),
                                    administrator.nodes().list().getItems().stream()
                                            .map(node -> node.getMetadata().getName()))
                            .toList(),
                    "edge machines");
            Instant expires = Instant.now().plus(INVITATION_LIFETIME).truncatedTo(ChronoUnit.SECONDS);
            NodeInvitation invitation =
                    new Inviter(administrator).draft(name, expires).forEdge();
            machines.invite(name, address, invitation.token(), expires);
            Path target = file == null ? InvitationFile.of(name) : file;
            ZoneInviteCommand.write(session, target, invitation.toJson());
            session.console()
                    .done("invited the edge machine " + name + " until " + expires
                            + "; keep the file secret until it is used");
            session.console().progress("  on the machine:   sudo statemesh node join " + target);
        }
    }

    @Command(
            description = "A machine is healthy if its HTTPS port accepts a connection from here.",
            mixinStandardHelpOptions = true)
    static final class Listing extends EdgeCommand {
        @Mixin
        private final OutputOption output = new OutputOption();

        record Row(String name, String address, String meshAddress, String status) {}

        Listing(Session session) {
            super(session);
        }

        @Override
        void run(KubernetesClient administrator, EdgeMachines machines) {
            int port = ZoneSettings.from(machines.settings()).httpsPort();
            List<Row> rows = machines.list().stream()
                    .map(each -> new Row(each.name(), each.address(), each.meshAddress(), status(each, port)))
                    .toList();
            Table table = new Table("NAME", "ADDRESS", "MESH ADDRESS", "STATUS");
            rows.forEach(row -> table.row(row.name(), row.address(), row.meshAddress(), row.status()));
            session.console()
                    .result(
                            output.format().isDocument()
                                    ? Documents.render(output.format(), Map.of("items", rows))
                                    : String.join("\n", table.lines(Table.MAX_COLUMNS)));
        }

        private static String status(EdgeMachines.Machine machine, int port) {
            return switch (machine.phase()) {
                case INVITED -> "invited";
                case EXPIRED -> "expired";
                case JOINING -> "joining";
                case PUBLISHED -> TcpProbe.accepts(machine.address(), port) ? "healthy" : "unavailable";
            };
        }
    }

    @Command(
            description =
                    "The machine may be running, lost or only invited. Its disk still holds TLS keys, so erase it.",
            mixinStandardHelpOptions = true)
    static final class Remove extends EdgeCommand {
        @Parameters(paramLabel = "NAME", description = "The edge machine to remove.")
        private String name = "";

        @Mixin
        private final Confirmation confirmation = new Confirmation();

        Remove(Session session) {
            super(session);
        }

        @Override
        void run(KubernetesClient administrator, EdgeMachines machines) {
            if (confirmation.given(session, "Remove the edge machine " + name + ", and end its connections?")) {
                machines.remove(name);
                session.console().done(name + " is removed");
                if (ZoneSettings.from(machines.settings()).machines() == null) {
                    session.console()
                            .progress(
                                    "  The zone has no edge machine now, so its control machines serve the applications.");
                }
            }
        }
    }
}
