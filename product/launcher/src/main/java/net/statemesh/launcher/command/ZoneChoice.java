// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.cli.ZoneContext;
import net.statemesh.cluster.ClusterErrors;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.folder.NodePaths;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.preflight.Preflight;
import net.statemesh.launcher.status.StatusSource;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/** Which zone a command of the launcher is about. */
final class ZoneChoice {
    static final String DEFAULT_ZONE = "local-1";

    private ZoneChoice() {}

    /** A zone to start: the one named, else the chosen one, else the default one. */
    static ZoneFolder toStart(Session session, @Nullable String zone) {
        ZoneFolder folder = chosen(session, zone);
        if (ControlMachine.isIn(folder)) {
            throw new StateMeshException(
                    ClusterErrors.MACHINE_IN_USE,
                    "this command is for local zones, and " + folder.root() + " belongs to a control machine.",
                    "manage this machine with 'statemesh host' and 'statemesh zone'",
                    "or name a local zone: --data DIR");
        }
        return folder;
    }

    /** Returns the chosen folder, which may also be that of a control machine. */
    static ZoneFolder ofAnyKind(Session session) {
        boolean isDefault =
                session.context().data().isEmpty() && ControlMachine.isIn(new ZoneFolder(ControlMachine.FOLDER));
        return isDefault ? new ZoneFolder(ControlMachine.FOLDER) : chosen(session, null);
    }

    /** Prefers what runs on this machine to a login, because that can be checked while the API is down. */
    static StatusSource toCheck(Session session, CommandSpec command) throws IOException {
        ZoneFolder folder = ofAnyKind(session);
        String reason = "only root can check the services of this machine.";
        if (ControlMachine.isIn(folder)) {
            RootOnly.require(session, command, reason);
            return new StatusSource.Control(folder);
        }
        if (Files.exists(folder.zoneJson())) {
            return new StatusSource.Local(folder);
        }
        boolean isChosen = session.context().data().isPresent();
        if (!isChosen && Preflight.isRoot() && !Host.services().installed().isEmpty()) {
            return new StatusSource.Machine();
        }
        if (session.context().isLoggedIn() || (isChosen && Files.exists(folder.kubeconfig()))) {
            return new StatusSource.Remote(session::api);
        }
        if (folder.root().equals(ControlMachine.FOLDER)
                || (!isChosen
                        && Stream.of(
                                        ControlMachine.FOLDER,
                                        NodePaths.MACHINE.node().path())
                                .anyMatch(Files::exists))) {
            RootOnly.require(session, command, reason);
        }
        return new StatusSource.Local(folder);
    }

    private static ZoneFolder chosen(Session session, @Nullable String zone) {
        boolean byFolder = session.options().data() != null
                || session.environment().variables().containsKey(ZoneContext.DATA_VARIABLE);
        if (zone != null && !byFolder) {
            return standard(session, zone);
        }
        return session.context()
                .data()
                .map(chosen -> new ZoneFolder(Path.of(chosen.value())))
                .orElseGet(() -> standard(session, DEFAULT_ZONE));
    }

    /** A zone that exists: the chosen one, else the default one. */
    static ZoneFolder existing(Session session) {
        return toStart(session, null);
    }

    private static ZoneFolder standard(Session session, String zone) {
        return new ZoneFolder(session.environment().home().resolve(".statemesh").resolve(zone));
    }
}
