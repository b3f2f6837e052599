// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.zone;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.Labels;
import net.statemesh.api.access.UserNames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.client.ChainClient;
import net.statemesh.client.ChainState;
import net.statemesh.contracts.Tower;
import net.statemesh.evm.type.Address;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the wallets that may see a node's workloads: its node key, and the operator and the owner of its tower. */
final class NodeOwners {
    private static final Logger LOG = LoggerFactory.getLogger(NodeOwners.class);

    private NodeOwners() {}

    /** Returns addresses in lower case, by node name. While the chain is unavailable, only node keys count. */
    static Map<String, Set<String>> read(ApiClient api, String zone, Optional<String> chainUrl) {
        Map<String, Address> keys = new HashMap<>();
        Map<String, Set<String>> owners = new HashMap<>();
        for (JsonNode node : api.list(ApiPaths.nodes())) {
            String name = node.at("/metadata/name").asText();
            String key = UserNames.canonical(
                    node.at("/metadata/labels").path(Labels.NODE_KEY).asText());
            if (UserNames.isWallet(key)) {
                keys.put(name, Address.ofHex(key));
                owners.put(name, Set.of(key));
            }
        }
        if (keys.isEmpty() || chainUrl.isEmpty()) {
            return owners;
        }
        try {
            ChainState chain = ChainState.at(new ChainClient(chainUrl.get()));
            boolean hasOwners = chain.hasRegistry();
            for (Tower tower : chain.towers()
                    .towersOfNodes(keys.values().stream().distinct().toList())) {
                if (tower.stands()
                        && tower.zone().equals(zone)
                        && tower.nodeKey().equals(keys.get(tower.node()))) {
                    Address owner = hasOwners
                            ? chain.towers().holdingOf(tower.operator()).owner()
                            : tower.operator();
                    owners.put(
                            tower.node(),
                            Stream.of(tower.nodeKey(), tower.operator(), owner)
                                    .map(address -> UserNames.canonical(address.toString()))
                                    .collect(Collectors.toSet()));
                }
            }
        } catch (StateMeshException e) {
            LOG.debug("the owners of towers are unknown: {}", e.sentence());
        }
        return owners;
    }
}
