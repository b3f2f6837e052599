// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.nio.file.Path;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.cli.ZoneContext;
import net.statemesh.cluster.ClusterErrors;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.folder.ZoneFolder;
import org.jspecify.annotations.Nullable;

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
