// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.protocol;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.io.IOException;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.Json;

/**
 * Messages and stored records as JSON. No value may be null or missing, and unknown fields are ignored so that versions
 * can differ.
 */
public final class EnrollmentJson {
    /** The limit on a request and on a response. */
    public static final int MAX_MESSAGE_BYTES = 64 << 10;

    private static final JsonMapper JSON = Json.tolerant()
            .rebuild()
            .addModule(new JavaTimeModule())
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .defaultSetterInfo(JsonSetter.Value.construct(Nulls.FAIL, Nulls.FAIL))
            .build();

    private EnrollmentJson() {}

    public static String write(Record value) {
        return JSON.valueToTree(value).toString();
    }

    /** The error never quotes the text, which can contain a token. */
    public static <T> T read(String text, Class<T> type) throws IOException {
        String problem = "the JSON is not a valid " + type.getSimpleName();
        try {
            return Optional.ofNullable(JSON.readValue(text, type)).orElseThrow(() -> new IOException(problem));
        } catch (JacksonException e) {
            if (e.getCause() instanceof StateMeshException invalid) {
                throw invalid;
            }
            throw new IOException(problem);
        }
    }
}
