// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.cli.CommandEntry;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.mesh.MeshService;
import net.statemesh.mesh.state.MeshFolder;
import net.statemesh.mesh.status.MeshControl;
import net.statemesh.mesh.status.MeshStatus;
import net.statemesh.mesh.status.PeerStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code statemesh mesh}: the commands that query the mesh process of this machine. They need no control plane. */
public final class MeshCommands {
    private static final Duration TRACE_PATIENCE = Duration.ofSeconds(8);
    private static final Duration ROTATION_TIMEOUT = Duration.ofSeconds(60);

    private MeshCommands() {}

    public static CommandEntry entry() {
        return CommandEntry.group(
                "mesh",
                "Inspect the WireGuard mesh on this machine.",
                CommandEntry.leaf("status", "Show whether this machine is connected to the mesh.", Status::new),
                CommandEntry.leaf("peers", "List the other machines and the path to each.", Peers::new),
                CommandEntry.leaf(
                        "trace", "Show all paths to a peer, and why it is relayed or unreachable.", Trace::new),
                CommandEntry.leaf("rotate-key", "Replace this machine's WireGuard key.", RotateKey::new));
    }

    abstract static class MeshCommand implements Callable<Integer> {
        final Session session;

        @Mixin
        private final OutputOption output = new OutputOption();

        MeshCommand(Session session) {
            this.session = session;
        }

        /** {@code --data} may name a mesh folder or the zone folder of a control machine. */
        MeshControl mesh() {
            List<Path> folders = session.context()
                    .data()
                    .filter(data -> data.source().equals("--data"))
                    .map(data -> Path.of(data.value()))
                    .map(data -> List.of(data, data.resolve(MeshService.NAME)))
                    .orElse(List.of(MeshFolder.DEFAULT, ControlMachine.FOLDER.resolve(MeshService.NAME)));
            return new MeshControl(folders.stream()
                    .map(MeshFolder::new)
                    .filter(folder -> Files.exists(folder.configFile()))
                    .findFirst()
                    .orElse(new MeshFolder(folders.getFirst())));
        }

        int print(Object document, List<String> lines, boolean healthy) {
            if (output.format().isDocument()) {
                session.console().result(Documents.render(output.format(), document));
            } else {
                lines.forEach(session.console()::result);
            }
            return healthy ? 0 : ErrorKind.PLATFORM.exitCode();
        }
    }

    @Command(description = "The exit code is 2 if the machine is not connected.", mixinStandardHelpOptions = true)
    static final class Status extends MeshCommand {
        Status(Session session) {
            super(session);
        }

        @Override
        public Integer call() {
            MeshStatus status = mesh().status();
            return print(status, MeshPages.status(status), status.connected());
        }
    }

    @Command(description = "A path is direct, relayed, idle or unreachable.", mixinStandardHelpOptions = true)
    static final class Peers extends MeshCommand {
        Peers(Session session) {
            super(session);
        }

        @Override
        public Integer call() {
            List<PeerStatus> peers = mesh().status().peers();
            return print(peers, MeshPages.peers(peers), true);
        }
    }

    @Command(
            description = "An idle peer is probed for up to 8 seconds. The exit code is 2 if no path works.",
            mixinStandardHelpOptions = true)
    static final class Trace extends MeshCommand {
        @Parameters(
                paramLabel = "PEER",
                description = "Name or mesh address of a machine, or address of one of its pods.")
        String peer = "";

        Trace(Session session) {
            super(session);
        }

        @Override
        public Integer call() {
            PeerStatus traced = mesh().trace(peer, TRACE_PATIENCE);
            return print(
                    traced,
                    MeshPages.trace(traced, Instant.now()),
                    traced.activePath().isPresent());
        }
    }

    @Command(
            description = "The mesh also does this every 30 days. Connections pause briefly and stay open.",
            mixinStandardHelpOptions = true)
    static final class RotateKey extends MeshCommand {
        RotateKey(Session session) {
            super(session);
        }

        @Override
        public Integer call() {
            session.console().progress("Asking the zone to grant a new key.");
            MeshStatus status = mesh().rotateKey(ROTATION_TIMEOUT);
            return print(status, List.of(status.name() + " now uses the key " + status.publicKey()), true);
        }
    }
}
