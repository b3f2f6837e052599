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

    private static final int FIRST_TCP_PORT = 22_000;
    private static final int PORTS_PER_ZONE = 100;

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
        Map<String, String> data = changed(Map.of()).toData();
        data.putIfAbsent("udpPorts", range(FIRST_UDP_PORT, zoneNumber, PORTS_PER_ZONE));
        data.putIfAbsent("tcpPorts", tcpPorts(zoneNumber, PORTS_PER_ZONE));
        return EdgeSettings.from(data);
    }

    /** Returns the first {@code count} of a zone's default TCP ports as a range. */
    public static String tcpPorts(int zoneNumber, int count) {
        return range(FIRST_TCP_PORT, zoneNumber, count);
    }

    private static String range(int base, int zoneNumber, int count) {
        int first = base + zoneNumber * PORTS_PER_ZONE;
        return first + "-" + (first + count - 1);
    }
}
