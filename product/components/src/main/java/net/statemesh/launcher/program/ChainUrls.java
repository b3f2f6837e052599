// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.join.protocol.ZoneProfile;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Json;
import net.statemesh.tower.TowerConfig;

/** Passes the zone's current chain nodes from the node service to the Tower Service and the operator's commands. */
final class ChainUrls {
    private static final List<String> FILES = List.of("tower.json", "node.json");

    private ChainUrls() {}

    /** Replaces the URLs that the zone has withdrawn with its current ones. URLs that the operator has added stay in front. */
    static void update(Path settings, ZoneProfile zone) throws IOException {
        for (String name : FILES) {
            Path file = settings.resolve(name);
            if (!zone.rpc().isEmpty()
                    && Files.exists(file)
                    && Json.standard().readTree(file.toFile()) instanceof ObjectNode fields
                    && !fields.path("rpc").isEmpty()) {
                List<String> before =
                        fields.path("rpc").valueStream().map(JsonNode::asText).toList();
                List<String> after = Stream.concat(
                                before.stream().filter(url -> !isOfControlMachine(url, zone)), zone.rpc().stream())
                        .distinct()
                        .toList();
                if (!after.equals(before)) {
                    fields.set("rpc", Json.tree(after));
                    PrivateFile.publish(file, fields.toPrettyString() + "\n");
                }
            }
        }
    }

    private static boolean isOfControlMachine(String url, ZoneProfile zone) {
        return Ipv4Range.parse(url.replaceFirst("^http://(.*):\\d+$", "$1"))
                .filter(Ipv4Range.of(zone.range())::contains)
                .isPresent();
    }

    /** Returns the URLs in a tower's configuration file. A file that is being edited must not stop the tower. */
    static List<String> of(Path file, TowerConfig atStart) {
        try {
            return TowerConfig.read(file).rpc();
        } catch (StateMeshException _) {
            return atStart.rpc();
        }
    }
}
