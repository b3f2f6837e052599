// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.kube;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.region.RegionNames;
import net.statemesh.api.region.ZoneProject;
import net.statemesh.gateway.plan.PeerStatus;
import net.statemesh.mesh.membership.MeshJson;

/** The annotation {@link RegionNames#PEER_STATUS}. */
final class PeerStatuses {
    private PeerStatuses() {}

    /** Returns the pinned identity of each peer. If the project has damaged the annotation, they are pinned again. */
    static Map<ZoneProject, String> pinned(ConfigMap map) {
        Map<ZoneProject, String> pinned = new HashMap<>();
        try {
            MeshJson.read(text(map).getBytes(StandardCharsets.UTF_8), JsonNode.class)
                    .forEachEntry((key, status) -> ZoneProject.parse(key)
                            .ifPresent(
                                    peer -> pinned.put(peer, status.path("id").asText())));
            return Collections.unmodifiableMap(pinned);
        } catch (IOException _) {
            return Map.of();
        }
    }

    /** Returns the ConfigMap with these states, unless it has them already. */
    static Optional<ConfigMap> updated(ConfigMap map, Map<String, PeerStatus> statuses) {
        String wanted = new String(MeshJson.write(statuses), StandardCharsets.UTF_8);
        return wanted.equals(text(map))
                ? Optional.empty()
                : Optional.of(map.edit()
                        .editMetadata()
                        .addToAnnotations(RegionNames.PEER_STATUS, wanted)
                        .endMetadata()
                        .build());
    }

    private static String text(ConfigMap map) {
        return map.getMetadata().getAnnotations().getOrDefault(RegionNames.PEER_STATUS, "{}");
    }
}
