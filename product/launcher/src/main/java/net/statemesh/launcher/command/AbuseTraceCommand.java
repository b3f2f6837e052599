// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import javax.net.ssl.KeyManager;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.identity.Identity;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.folder.NodePaths;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.mesh.MeshService;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.machine.Tls;
import net.statemesh.mesh.state.MeshFolder;
import net.statemesh.mesh.status.MeshControl;
import net.statemesh.mesh.status.MeshStatus;
import net.statemesh.node.trace.ConnectionLog;
import net.statemesh.node.trace.Findings;
import net.statemesh.node.trace.LogSearch;
import net.statemesh.node.trace.TraceEndpoint;
import net.statemesh.node.trace.TraceQuery;
import net.statemesh.node.trace.TraceResult;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code statemesh abuse trace}. */
@Command(
        description =
                "On a control machine, it searches the zone. On a node, it searches only that node. The exit code is 2 unless the project is certain.",
        mixinStandardHelpOptions = true)
public final class AbuseTraceCommand implements Callable<Integer> {
    private final Session session;

    @Spec
    private CommandSpec command = CommandSpec.create();

    @Parameters(
            index = "0",
            paramLabel = "ADDRESS:PORT",
            description = "Source of the connection, as the complaint gives it. With --to, the port is optional.")
    private String source = "";

    @Parameters(index = "1", paramLabel = "TIME", description = "Time with its offset, such as 2026-05-04T13:07:21Z.")
    private String time = "";

    @Option(names = "--to", paramLabel = "ADDRESS[:PORT]", description = "Destination of the connection.")
    private @Nullable String destination;

    @Option(
            names = "--window",
            paramLabel = "SECONDS",
            description = "How far the complaint's clock may be off (default: 10).")
    private int windowSeconds = 10;

    @Option(
            names = "--node",
            paramLabel = "NAME",
            description = "Machine that had the address at that time (default: the one that has it now).")
    private @Nullable String node;

    @Option(names = "--all-nodes", description = "Ask every machine. Their operators can see the query.")
    private boolean asksAll;

    @Mixin
    private final OutputOption output = new OutputOption();

    public AbuseTraceCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws IOException {
        TraceQuery query = Complaint.query(source, time, destination, windowSeconds, Instant.now());
        if (node != null && asksAll) {
            throw Complaint.invalid("--node", node, "either --node or --all-nodes");
        }
        RootOnly.require(session, command, "only root can search connection logs.");
        MeshFolder control = new MeshFolder(ControlMachine.FOLDER.resolve(MeshService.NAME));
        Map<String, Findings> findings = Files.exists(control.configFile())
                ? TraceEndpoint.ask(machines(control, query), query, administrator())
                : searchThisNode(query);
        TraceResult result = TraceResult.of(query, findings, !asksAll);
        session.console()
                .result(output.format().isDocument() ? Documents.render(output.format(), result) : text(result));
        return result.project().isEmpty() ? ErrorKind.PLATFORM.exitCode() : 0;
    }

    private static KeyManager administrator() {
        ZoneFolder zone = new ZoneFolder(ControlMachine.FOLDER);
        String name = ZoneIdentity.ADMIN.name();
        Identity identity = Identity.load(zone.certificate(name), zone.key(name));
        return Tls.keys(identity.key(), identity.chain());
    }

    private Map<String, String> machines(MeshFolder folder, TraceQuery query) {
        MeshStatus mesh = new MeshControl(folder).status();
        Map<String, String> all = Complaint.allMachines(mesh);
        if (node == null) {
            return asksAll
                    ? all
                    : Complaint.machinesAt(
                            query.address(),
                            mesh,
                            new ZoneAddresses(folder.config().podRange()).control());
        }
        String address = all.get(node);
        if (address == null) {
            throw Complaint.invalid("--node", node, "a name that 'statemesh mesh peers' lists");
        }
        return Map.of(node, address);
    }

    private Map<String, Findings> searchThisNode(TraceQuery query) throws IOException {
        Path log = NodePaths.MACHINE.network().resolve(ConnectionLog.FOLDER);
        if (!Files.isDirectory(log)) {
            throw new StateMeshException(
                    CliErrors.NO_ZONE,
                    "This machine is neither a control machine nor a node with a connection log.",
                    List.of("no " + log, "the embedded engine and existing clusters keep no such log"),
                    List.of("run the command on a control machine, or on the node that had the address"));
        }
        String name = new MeshFolder(NodePaths.MACHINE.mesh()).config().name();
        if (asksAll || (node != null && !node.equals(name))) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "A node can search only its own log.",
                    "leave out --node and --all-nodes, or ask the zone's administrator");
        }
        return Map.of(name, LogSearch.run(log, query, Instant.now()));
    }

    static String text(TraceResult result) {
        String candidates = String.join(", ", result.candidates());
        List<String> lines = new ArrayList<>();
        lines.add(
                switch (result.verdict()) {
                    case FOUND -> "The connection belongs to the project " + candidates + ".";
                    case PROBABLE ->
                        "Only the project " + candidates + " matches, but the logs cannot rule out another origin.";
                    case AMBIGUOUS ->
                        "Several projects match: " + candidates + ". Add --to, or use a smaller --window.";
                    case INCOMPLETE -> "The project is unknown, because records are missing.";
                    case NONE ->
                        "No connection matches. Try --to or a larger --window, or --node if the address has moved.";
                });
        result.machines().forEach((machine, findings) -> {
            lines.add("\nSearched " + machine + ".");
            for (Findings.Match match : findings.matches()) {
                lines.add("  %s: pod %s as %s to %s"
                        .formatted(match.project(), match.podAddress(), match.source(), match.destination()));
                lines.add("    " + period(match.fromEpochMillis(), match.toEpochMillis())
                        + switch (match.basis()) {
                            case ADDRESS -> "";
                            case PORT -> ", if a router changed the address";
                            case DESTINATION -> ", if a router changed the address and the port";
                        });
            }
            for (Findings.Gap gap : findings.gaps()) {
                lines.add("  Gap " + (gap.project().isEmpty() ? "" : "for " + gap.project() + " ")
                        + period(gap.fromEpochMillis(), gap.toEpochMillis()) + ":");
                lines.add("    " + gap.reason());
            }
        });
        return String.join("\n", lines);
    }

    private static String period(long fromMillis, long toMillis) {
        return "from " + Instant.ofEpochSecond(fromMillis / 1000) + " to "
                + Instant.ofEpochSecond(Math.ceilDiv(toMillis, 1000));
    }
}
