// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.domains;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.stream.Stream;

/** The fields of a CustomDomain that commands display. */
record DomainView(JsonNode object) {
    String name() {
        return object.at("/metadata/name").asText();
    }

    /** Empty if the domain serves a bucket or is only verified. */
    String application() {
        return object.at("/spec/application").asText();
    }

    /** The application, or else {@code bucket/NAME} or a dash. */
    String target() {
        String bucket = object.at("/spec/bucket").asText();
        if (!application().isEmpty()) {
            return application();
        }
        return bucket.isEmpty() ? "-" : "bucket/" + bucket;
    }

    /** Empty until the master has checked the domain. */
    String phase() {
        return object.at("/status/phase").asText();
    }

    boolean serves() {
        return phase().equals("Serving");
    }

    String certificateUntil() {
        return object.at("/status/certificateUntil").asText("-");
    }

    /** The records to change, then the reason why the domain is not serving. */
    List<String> findings() {
        String nextAttempt = object.at("/status/nextAttempt").asText();
        return Stream.concat(
                        object.at("/status/missing").valueStream().map(JsonNode::asText),
                        Stream.of(
                                object.at("/status/message").asText(),
                                nextAttempt.isEmpty() ? "" : "The next attempt is at " + nextAttempt + "."))
                .filter(text -> !text.isEmpty())
                .toList();
    }

    ObjectNode document() {
        ObjectNode document =
                JsonNodeFactory.instance.objectNode().put("name", name()).put("application", application());
        document.put("bucket", object.at("/spec/bucket").asText());
        object.path("status").properties().forEach(field -> document.set(field.getKey(), field.getValue()));
        return document;
    }
}
