// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.network;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.Json;
import net.statemesh.node.NodeErrors;

/**
 * A CNI request from containerd.
 *
 * @param plugin the name of the invoked plugin
 * @param command ADD, CHECK, DEL or VERSION
 * @param container the sandbox ID
 * @param namespace the path of its network namespace; empty if that is gone
 * @param link the interface name in the pod
 * @param podUid from {@code CNI_ARGS}; empty if it is missing
 */
record CniRequest(String plugin, String command, String container, String namespace, String link, String podUid) {
    private static final String POD_UID = "K8S_POD_UID=";

    /**
     * Parses {@code NAME=value} lines, an empty line, and the network configuration in JSON. Values are not validated.
     */
    static CniRequest parse(String text) {
        int end = text.indexOf("\n\n");
        Map<String, String> environment = new HashMap<>();
        text.substring(0, Math.max(end, 0)).lines().forEach(line -> {
            int at = line.indexOf('=');
            environment.put(line.substring(0, Math.max(at, 0)), line.substring(at + 1));
        });
        try {
            JsonNode network = Json.standard().readTree(text.substring(end + 1));
            return new CniRequest(
                    network.path("type").asText(),
                    environment.getOrDefault("CNI_COMMAND", ""),
                    environment.getOrDefault("CNI_CONTAINERID", ""),
                    environment.getOrDefault("CNI_NETNS", ""),
                    environment.getOrDefault("CNI_IFNAME", ""),
                    podUid(environment.getOrDefault("CNI_ARGS", "")));
        } catch (JsonProcessingException e) {
            throw new StateMeshException(
                    NodeErrors.NETWORK,
                    "the network configuration is not valid JSON: " + e.getOriginalMessage(),
                    List.of(),
                    List.of(),
                    e);
        }
    }

    private static String podUid(String arguments) {
        return Stream.of(arguments.split(";", -1))
                .filter(argument -> argument.startsWith(POD_UID))
                .map(argument -> argument.substring(POD_UID.length()))
                .findFirst()
                .orElse("");
    }
}
