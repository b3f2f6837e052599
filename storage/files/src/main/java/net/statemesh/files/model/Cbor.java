// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import net.statemesh.machine.Json;

/**
 * Encodes records as CBOR (RFC 8949). The names of records and of their components are part of the stored format and of
 * the protocol.
 */
public final class Cbor {
    private static final ObjectMapper MAPPER = CBORMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
            .defaultPropertyInclusion(
                    JsonInclude.Value.construct(JsonInclude.Include.NON_NULL, JsonInclude.Include.NON_NULL))
            .registerSubtypes(Request.class.getPermittedSubclasses())
            .registerSubtypes(Fact.class.getPermittedSubclasses())
            .build();

    private Cbor() {}

    public static Bytes encode(Object value) {
        return new Bytes(Json.bytes(MAPPER, value));
    }

    public static <T> T decode(Bytes encoded, Class<T> type) {
        return Json.read(MAPPER, encoded.array(), type);
    }
}
