// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.folder;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import net.statemesh.api.EdgeSettings;

/** What {@code up} was told about the zone's public side; each later start takes it over. */
public record EdgeFile(ZoneFolder folder) {
    /** The zones of one machine have a hundred each, from here on. */
    private static final int FIRST_UDP_PORT = 20_000;

    private static final int UDP_PORTS = 100;

    private Path file() {
        return folder.root().resolve("edge.json");
    }

    /** As it was told, with these changes; IllegalArgumentException says what no zone can have. */
    public EdgeSettings changed(Map<String, String> changes) throws IOException {
        Map<String, String> data = new LinkedHashMap<>(JsonFile.read(file(), EdgeSettings.class)
                .orElse(EdgeSettings.NONE)
                .toData());
        data.putAll(changes);
        return EdgeSettings.from(data);
    }

    public void write(EdgeSettings settings) throws IOException {
        JsonFile.write(file(), settings);
    }

    /** With the ports of a zone that was given none; {@code zoneNumber} counts the zones of this machine from 0. */
    public EdgeSettings inForce(int zoneNumber) throws IOException {
        int first = FIRST_UDP_PORT + zoneNumber * UDP_PORTS;
        EdgeSettings told = changed(Map.of());
        return told.udpPorts().isEmpty() ? changed(Map.of("udpPorts", first + "-" + (first + UDP_PORTS - 1))) : told;
    }
}
