// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.stream.Stream;
import net.statemesh.objects.protocol.Json;

/** Reads whom a stored bucket policy names. */
final class PolicyPrincipals {
    private static final String ANYONE = "*";

    private PolicyPrincipals() {}

    /**
     * Returns the access key IDs in the Principal of each Deny statement. The document has passed the validation of
     * {@code Policy}.
     */
    static Stream<String> denied(byte[] document) {
        return each(Json.read(document, JsonNode.class).path("Statement"))
                .filter(statement -> statement.path("Effect").asText().equals("Deny"))
                .flatMap(statement -> Stream.ofNullable(statement.get("Principal")))
                .flatMap(principal -> each(principal.isObject() ? principal.path("AWS") : principal))
                .map(principal -> principal.asText().replaceFirst("^.*/", ""))
                .filter(id -> !id.equals(ANYONE));
    }

    private static Stream<JsonNode> each(JsonNode node) {
        return node.isArray() ? node.valueStream() : Stream.of(node);
    }
}
