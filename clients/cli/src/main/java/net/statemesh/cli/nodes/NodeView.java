// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.nodes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import net.statemesh.api.ApiWord;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.Labels;
import net.statemesh.api.node.NodeLife;
import net.statemesh.api.node.NodeReputation;
import net.statemesh.api.node.NodeUse;
import net.statemesh.api.node.Seat;
import net.statemesh.machine.Json;

/** The fields of a Node that commands display. */
record NodeView(String name, JsonNode object, NodeLife life, NodeUse use) {
    static NodeView of(JsonNode object) {
        return new NodeView(object.at("/metadata/name").asText(), object, NodeLife.of(object), NodeUse.of(object));
    }

    /** Returns {@code Ready}, {@code NotReady} or {@code Unknown}, followed by {@code ,cordoned} if that applies. */
    String status() {
        String status = switch (life) {
            case READY -> "Ready";
            case NOT_READY, DEAD -> "NotReady";
            case SILENT, LOST, GONE -> "Unknown";
        };
        return use.isOpen() ? status : status + ",cordoned";
    }

    /** Returns the election status from the node's Elected condition. */
    Seat.State seat() {
        return object.at("/status/conditions")
                .valueStream()
                .filter(condition -> condition.path("type").asText().equals(ConditionTypes.ELECTED))
                .findFirst()
                .flatMap(condition ->
                        Seat.State.ofReason(condition.path("reason").asText()))
                .orElse(Seat.State.NO_ELECTIONS);
    }

    /** Returns {@link #status}, with {@code ,jailed} or {@code ,unelected} if the election keeps work off the node. */
    String statusAndSeat() {
        return status() + (seat().takesWork() ? "" : seat() == Seat.State.JAILED ? ",jailed" : ",unelected");
    }

    String label(String label) {
        String value = object.at("/metadata/labels").path(label).asText("");
        return value.isEmpty() ? "-" : value;
    }

    NodeReputation reputation() {
        return NodeReputation.of(object);
    }

    String nodeClass() {
        return label(Labels.NODE_CLASS);
    }

    String address() {
        for (JsonNode address : object.at("/status/addresses")) {
            if (address.path("type").asText().equals("InternalIP")) {
                return address.path("address").asText();
            }
        }
        return "-";
    }

    String allocatable(String resource) {
        String value = object.at("/status/allocatable").path(resource).asText("");
        return value.isEmpty() ? "-" : value;
    }

    String info(String field) {
        String value = object.at("/status/nodeInfo").path(field).asText("");
        return value.isEmpty() ? "-" : value;
    }

    /** Whether the node has an annotation, which may be left over from a cordon or drain that kubectl cancelled. */
    boolean has(String annotation) {
        return object.at("/metadata/annotations").has(annotation);
    }

    String created() {
        return object.at("/metadata/creationTimestamp").asText("");
    }

    ObjectNode document() {
        ObjectNode document = Json.object();
        document.put("name", name)
                .put("status", status())
                .put("class", nodeClass())
                .put("address", address());
        document.put("cpu", allocatable("cpu")).put("memory", allocatable("memory"));
        document.put("agent", info("kubeletVersion")).put("kernel", info("kernelVersion"));
        document.set("labels", object.at("/metadata/labels"));
        document.set("conditions", object.at("/status/conditions"));
        if (!use.cordonedBy().isEmpty()) {
            document.put("cordonedBy", use.cordonedBy());
        }
        if (!use.drainedBy().isEmpty()) {
            document.put("drainedBy", use.drainedBy());
        }
        document.put("life", ApiWord.of(life))
                .put("use", ApiWord.of(use.stage()))
                .put("seat", ApiWord.of(seat()));
        NodeReputation reputation = reputation();
        document.put("tier", reputation.tier()).put("failure", reputation.failure());
        return document.put("created", created());
    }
}
