// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.upgrade;

import java.io.IOException;
import java.nio.file.Path;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.client.KeyFile;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.join.protocol.UpgradeReport;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.NodePaths;

/** The versions with which a node or an edge machine last started all its services. Installing a package does not change them. */
public record AppliedRelease(String release, String kubernetes) {
    private static final NodeFolder FOLDER = NodePaths.MACHINE.node();
    private static final Path FILE = FOLDER.path().resolve("release.json");

    public static AppliedRelease read() throws IOException {
        return JsonFile.read(FILE, AppliedRelease.class).orElse(new AppliedRelease("", ""));
    }

    /** Records that the services run the installed release, which also ends the machine's turn. */
    public static void record(String kubernetes) throws IOException {
        AppliedRelease applied = new AppliedRelease(Releases.installed(), kubernetes);
        JsonFile.write(FILE, applied);
        applied.tell(UpgradeReport.Step.FINISH, "");
    }

    public UpgradeReport.Response report(UpgradeReport.Step step, String message) throws IOException {
        NodeFolder.State state = FOLDER.state().orElseThrow(() -> new IOException("this machine has not enrolled"));
        return FOLDER.client(state.zone())
                .report(
                        new UpgradeReport(state.grant().name(), state.grant().id(), release, kubernetes, step, message),
                        KeyFile.read(NodePaths.MACHINE.nodeKey()));
    }

    /** Reports if the zone is available. */
    public void tell(UpgradeReport.Step step, String message) throws IOException {
        try {
            report(step, message);
        } catch (StateMeshException _) {
            // The next poll reports the versions, and a turn expires.
        }
    }

    /** A machine with a newer release than the zone's is never behind it. */
    public boolean isBehind(UpgradeReport.Response zone) {
        return release.equals(zone.release())
                ? !kubernetes.isEmpty() && Releases.isOlder(kubernetes, zone.kubernetes())
                : Releases.isOlder(release, zone.release());
    }
}
