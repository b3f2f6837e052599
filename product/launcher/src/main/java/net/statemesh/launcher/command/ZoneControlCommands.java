// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import net.statemesh.cli.CommandEntry;
import net.statemesh.cli.Confirmation;
import net.statemesh.cli.Session;
import net.statemesh.cli.ZoneContext;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.cli.output.Table;
import net.statemesh.client.ChainClient;
import net.statemesh.client.ChainState;
import net.statemesh.gateway.linux.Tunnel;
import net.statemesh.launcher.control.ControlLock;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.ControlMember;
import net.statemesh.launcher.control.ControlPeers;
import net.statemesh.launcher.control.EtcdFirewall;
import net.statemesh.launcher.control.OwnChain;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.machine.RegionTraffic;
import net.statemesh.mesh.Mesh;
import net.statemesh.node.egress.EgressTunnel;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code statemesh zone control}: the control machines of a zone. */
public final class ZoneControlCommands {
    private ZoneControlCommands() {}

    public static CommandEntry entry() {
        return CommandEntry.group(
                "control",
                "List, remove and reset control machines.",
                CommandEntry.leaf("list", "List the zone's control machines and their health.", Listing::new),
                CommandEntry.leaf("remove", "Remove another control machine from the zone.", Remove::new),
                CommandEntry.leaf(
                        "reset",
                        "Uninstall the services of this control machine, and move its data aside.",
                        Reset::new));
    }

    private static String chainAfterRemoval(ZoneFolder folder) {
        if (!new OwnChain(folder).exists()) {
            return "This machine has no copy of it, so the removal turns elections off.";
        }
        ChainState chain = ChainState.at(new ChainClient("http://127.0.0.1:" + ControlMachine.CHAIN_PORT));
        return "This machine takes over, and has all blocks up to " + chain.block() + " of " + chain.time() + ".";
    }

    private static ControlPeers peers(Session session, ZoneFolder folder) throws IOException {
        return new ControlPeers(ControlOptions.plane(session), ControlMachine.read(folder));
    }

    @Command(mixinStandardHelpOptions = true)
    static final class Listing implements Callable<Integer> {
        private final Session session;

        @Spec
        private CommandSpec command = CommandSpec.create();

        @Mixin
        private final OutputOption output = new OutputOption();

        Listing(Session session) {
            this.session = session;
        }

        @Override
        public Integer call() throws IOException {
            List<ControlPeers.Health> machines =
                    peers(session, ControlOptions.folder(session, command)).health();
            Table table = new Table("NAME", "ADDRESS", "MESH ADDRESS", "ETCD", "API");
            machines.forEach(each ->
                    table.row(each.name(), each.address(), each.meshAddress(), word(each.etcd()), word(each.api())));
            session.console()
                    .result(
                            output.format().isDocument()
                                    ? Documents.render(output.format(), Map.of("items", machines))
                                    : String.join("\n", table.lines(Table.MAX_COLUMNS)));
            return 0;
        }

        private static String word(boolean healthy) {
            return healthy ? "healthy" : "unavailable";
        }
    }

    @Command(
            description = "The machine may be running or lost. Its disk still holds the zone's keys, so erase it.",
            mixinStandardHelpOptions = true)
    static final class Remove implements Callable<Integer> {
        private final Session session;

        @Spec
        private CommandSpec command = CommandSpec.create();

        @Parameters(paramLabel = "NAME", description = "The control machine to remove.")
        private String name = "";

        @Mixin
        private final Confirmation confirmation = new Confirmation();

        Remove(Session session) {
            this.session = session;
        }

        @Override
        public Integer call() throws IOException {
            ZoneFolder folder = ControlOptions.folder(session, command);
            try (Closeable _ = ControlLock.take(folder)) {
                ControlPeers peers = peers(session, folder);
                ControlMember member = peers.removable(name);
                if (peers.validates(member)) {
                    session.console().progress(name + " validates the zone's chain. " + chainAfterRemoval(folder));
                }
                if (confirmation.given(session, "Remove the control machine " + name + "?")) {
                    peers.remove(member);
                    session.console()
                            .progress("  If " + name
                                    + " still runs, stop its services there: sudo statemesh zone control reset\n  Then erase its disk, which has the zone's keys, and remove "
                                    + member.address() + " from your DNS records.");
                }
            }
            return 0;
        }
    }

    @Command(
            description = "Afterwards the machine can create, join or restore a zone. Nothing is deleted.",
            mixinStandardHelpOptions = true)
    static final class Reset implements Callable<Integer> {
        private final Session session;

        @Spec
        private CommandSpec command = CommandSpec.create();

        @Mixin
        private final Confirmation confirmation = new Confirmation();

        Reset(Session session) {
            this.session = session;
        }

        @Override
        public Integer call() throws IOException {
            ZoneFolder folder = ControlOptions.folder(session, command);
            try (Closeable _ = ControlLock.take(folder)) {
                ControlPeers peers = peers(session, folder);
                peers.requireNotNeeded();
                if (confirmation.given(
                        session,
                        "Uninstall all services of zone "
                                + peers.machine().settings().name() + " from this machine?")) {
                    peers.plane().removeServices();
                    Mesh.remove();
                    EtcdFirewall.remove();
                    EgressTunnel.remove();
                    Tunnel.remove(RegionTraffic.INTERFACE_PREFIX);
                    Path aside = Files.move(
                            folder.root(),
                            folder.root()
                                    .resolveSibling("zone-reset-"
                                            + peers.plane().clock().instant().getEpochSecond()));
                    ZoneContext.forgetZone(session.environment().home(), folder.root());
                    session.console()
                            .result("The zone's data and keys are now in " + aside
                                    + ". Delete that folder when you no longer need it.");
                }
            }
            return 0;
        }
    }
}
