// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import net.statemesh.client.KeyFile;
import net.statemesh.gateway.linux.Tunnel;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.join.protocol.EdgeProfile;
import net.statemesh.join.protocol.EnrollmentJson;
import net.statemesh.launcher.folder.NodePaths;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.machine.RegionTraffic;
import net.statemesh.node.egress.EgressTunnel;

/** A machine of the zone's owner that runs only a router and a gateway. It enrolls as a node does. */
public record EdgeMachine(NodePaths paths, NodeFolder.State state, EdgeProfile profile) {
    public static final String SERVICE = "edge-service";

    /** Returns the folder with the data of its components. */
    public static Path folder(NodePaths paths) {
        return paths.data().resolve("edge");
    }

    /** Asks the zone for the machine's profile, and stores it if it has changed. */
    public static EdgeMachine fetch(NodePaths paths, NodeFolder.State state) throws IOException {
        EdgeProfile profile =
                paths.node().client(state.zone()).edgeProfile(state.grant(), KeyFile.read(paths.nodeKey()));
        String json = EnrollmentJson.write(profile);
        if (Files.notExists(file(paths)) || !Files.readString(file(paths)).equals(json)) {
            PrivateFile.write(file(paths), json);
        }
        return new EdgeMachine(paths, state, profile);
    }

    static EdgeMachine read(NodePaths paths) throws IOException {
        return new EdgeMachine(
                paths,
                paths.node().state().orElseThrow(() -> new IOException("this machine has not enrolled")),
                EnrollmentJson.read(Files.readString(file(paths)), EdgeProfile.class));
    }

    /** Returns why its router cannot serve applications yet. */
    public Optional<String> routerProblem() {
        if (ReadyPage.lines("127.0.0.1:" + IngressProgram.CONTROL_STATUS_PORT, "/readyz")
                .filter(List::isEmpty)
                .isEmpty()) {
            return Optional.of("it has not loaded the zone's routes yet");
        }
        return Optional.empty();
    }

    /** Removes the interfaces of the gateways, which outlive their services. */
    public static void removeTunnel() throws IOException {
        Tunnel.remove(RegionTraffic.INTERFACE_PREFIX);
        EgressTunnel.remove();
    }

    Path home(String component) {
        return folder(paths).resolve(component);
    }

    Path publicCa() {
        return home(IngressProgram.NAME).resolve("public-ca.crt");
    }

    private static Path file(NodePaths paths) {
        return paths.node().path().resolve("edge.json");
    }
}
