// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.api;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.identity.Subject;
import net.statemesh.machine.Json;

/**
 * A request to the API.
 *
 * @param certificate the subject of a client certificate that TLS has verified
 */
record Request(
        String method,
        String path,
        Map<String, String> query,
        String body,
        Optional<String> token,
        Optional<Subject> certificate) {
    private static final ObjectReader JSON = Json.standard()
            .reader(
                    DeserializationFeature.FAIL_ON_TRAILING_TOKENS,
                    DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY);

    JsonNode field(String name) {
        try {
            return JSON.readTree(body).path(name);
        } catch (IOException _) {
            throw new StateMeshException(
                    BillingErrors.INVALID,
                    "The body is not one JSON object with distinct fields.",
                    List.of(),
                    List.of());
        }
    }

    String text(String field) {
        JsonNode value = field(field);
        if (!value.isTextual()) {
            throw BillingErrors.invalid(field, value.toString(), "a JSON string");
        }
        return value.asText();
    }

    /** Returns a query parameter in seconds since the epoch. */
    long time(String name, long otherwise) {
        String text = query.get(name);
        try {
            return text == null ? otherwise : Instant.parse(text).getEpochSecond();
        } catch (DateTimeException _) {
            throw BillingErrors.invalid(name, String.valueOf(text), "a time such as 2026-01-31T12:00:00Z");
        }
    }

    @Override
    public String toString() {
        return method + " " + path;
    }
}
