// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.nodes;

import java.util.List;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;

/** Lists the nodes that match the zone's node selector. The cluster may have others. */
public final class ZoneNodes {
    private ZoneNodes() {}

    public static List<String> names(ApiClient api) {
        return list(api).stream().map(NodeView::name).toList();
    }

    static List<NodeView> list(ApiClient api) {
        String selector = api.find(ApiPaths.zoneSettings())
                .map(settings -> settings.at("/data/nodes").asText(""))
                .orElse("");
        return api.list(ApiPaths.nodes(selector)).stream().map(NodeView::of).toList();
    }
}
