// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge.service;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import net.statemesh.machine.FreePorts;
import net.statemesh.payments.evm.Json;

/**
 * The public settings of a local zone's bridge, in {@code bridge/dev.json} of the zone folder.
 *
 * @param rpcPort the JSON-RPC port of the second chain
 */
public record DevBridge(int rpcPort, List<Integer> attesterPorts) {
    public static Path file(Path zoneFolder) {
        return zoneFolder.resolve("bridge/dev.json");
    }

    /** It exists once the contracts are deployed. */
    public static Path routeFile(Path zoneFolder) {
        return zoneFolder.resolve("bridge/route.json");
    }

    public static Optional<DevBridge> in(Path zoneFolder) {
        return Optional.of(file(zoneFolder)).filter(Files::exists).map(file -> Json.read(file, DevBridge.class));
    }

    /** Chooses ports, unless the zone already has a bridge. */
    public static void enable(Path zoneFolder) {
        if (in(zoneFolder).isEmpty()) {
            List<Integer> ports = FreePorts.several(1 + DevCommittee.SIZE);
            Json.write(file(zoneFolder), new DevBridge(ports.getFirst(), ports.subList(1, ports.size())));
        }
    }

    public String rpcUrl() {
        return "http://127.0.0.1:" + rpcPort;
    }
}
