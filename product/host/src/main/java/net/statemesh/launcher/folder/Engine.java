// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.folder;

import java.nio.file.Files;
import java.util.Locale;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.launcher.LauncherErrors;

/** What provides the Kubernetes API of a local zone. */
public enum Engine {
    /** StateMesh's own API server and agents. */
    EMBEDDED,
    /** Upstream Kubernetes, on a control machine and operator machines in namespaces. */
    KUBERNETES;

    /** The name of the control machine of {@link #KUBERNETES}. */
    public static final String CONTROL_MACHINE = "control-1";

    private static final String MARKER = "kubernetes";

    public static Engine of(ZoneFolder folder) {
        return Files.exists(folder.root().resolve(MARKER)) ? KUBERNETES : EMBEDDED;
    }

    /** Marks a new zone as one of {@link #KUBERNETES}. */
    public static void markKubernetes(ZoneFolder folder) {
        PrivateFile.publish(folder.root().resolve(MARKER), "");
    }

    /** Fails if the folder holds a zone of the other engine. */
    public void require(ZoneFolder folder, String feature) {
        if (Files.exists(folder.zoneJson()) && of(folder) != this) {
            throw new StateMeshException(
                    LauncherErrors.ZONE_DIFFERS,
                    "'" + feature + "' does not apply to this zone, which was created with --engine " + of(folder)
                            + ".",
                    "start a second zone: statemesh up --engine " + this + " --zone NAME");
        }
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
