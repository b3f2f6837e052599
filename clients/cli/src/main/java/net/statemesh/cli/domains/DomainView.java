// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.domains;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.stream.Stream;

/** A domain as people see it. */
record DomainView(JsonNode object) {
    String name() {
        return object.at("/metadata/name").asText();
    }

    String application() {
        return object.at("/spec/application").asText();
    }

    /** Empty until the master has looked. */
    String phase() {
        return object.at("/status/phase").asText();
    }

    boolean serves() {
        return phase().equals("Serving");
    }

    String certificateUntil() {
        return object.at("/status/certificateUntil").asText("-");
    }

    /** What stands in its way, and each record that is wrong. */
    List<String> findings() {
        return Stream.concat(
                        Stream.of(object.at("/status/message")),
                        object.at("/status/missing").valueStream())
                .map(JsonNode::asText)
                .filter(text -> !text.isEmpty())
                .toList();
    }

    ObjectNode document() {
        ObjectNode document =
                JsonNodeFactory.instance.objectNode().put("name", name()).put("application", application());
        object.path("status").properties().forEach(field -> document.set(field.getKey(), field.getValue()));
        return document;
    }
}
