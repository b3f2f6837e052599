// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.membership;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Json;

/**
 * The JSON form of the mesh's files and messages. Unknown fields are ignored, so that machines can be upgraded one at a
 * time.
 */
public final class MeshJson {
    private static final JsonMapper MAPPER = Json.strict()
            .rebuild()
            .addMixIn(Ipv4Range.class, RangeAsText.class)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    abstract static class RangeAsText {
        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        static Ipv4Range of(String text) {
            return Ipv4Range.of(text);
        }

        @JsonValue
        @Override
        public abstract String toString();
    }

    private MeshJson() {}

    public static byte[] write(Object value) {
        return Json.bytes(MAPPER, value);
    }

    public static <T> T read(byte[] json, Class<T> type) throws IOException {
        try {
            T value = MAPPER.readValue(json, type);
            if (value == null) {
                throw new IOException("the document is null");
            }
            return value;
        } catch (JsonProcessingException e) {
            throw new IOException(
                    e.getCause() instanceof IllegalArgumentException invalid
                            ? invalid.getMessage()
                            : e.getOriginalMessage(),
                    e);
        }
    }
}
