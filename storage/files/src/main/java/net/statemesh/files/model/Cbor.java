// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import java.io.IOException;
import java.io.UncheckedIOException;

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
        try {
            return new Bytes(MAPPER.writeValueAsBytes(value));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static <T> T decode(Bytes encoded, Class<T> type) {
        try {
            return MAPPER.readValue(encoded.array(), type);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
