// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.containerd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.api.ControlAddresses;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.join.protocol.ZoneProfile;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.machine.TcpProbe;
import net.statemesh.node.RegistryHosts;

/** Tells containerd at which control machines it finds the zone's registry. It reads the file for each pull. */
public record RegistryMirrors(NodeFolder folder) {
    public Path directory() {
        return folder.path().resolve("registries");
    }

    /** Puts a machine that is up first, because containerd waits 30 seconds for one that is down, and does so for every layer. */
    public void preferReachable(ZoneProfile zone, int probedPort) throws IOException {
        List<String> machines = addresses(zone);
        write(
                zone,
                Stream.concat(Stream.of(TcpProbe.choose(machines, probedPort)), machines.stream())
                        .distinct()
                        .toList());
    }

    public void write(ZoneProfile zone) throws IOException {
        write(zone, addresses(zone));
    }

    private void write(ZoneProfile zone, List<String> machines) throws IOException {
        RegistryHosts hosts =
                new RegistryHosts(zone.registry(), folder.authority(), folder.clientCertificate(), folder.key());
        Path file = hosts.directory(directory()).resolve("hosts.toml");
        String text = hosts.render(machines.stream()
                .map(address -> address + ":" + ControlAddresses.REGISTRY_PORT)
                .toList());
        if (Files.notExists(file) || !Files.readString(file).equals(text)) {
            PrivateFile.write(file, text);
        }
    }

    private static List<String> addresses(ZoneProfile zone) {
        return zone.controlMachines().stream().map(ZoneProfile.Control::address).toList();
    }
}
