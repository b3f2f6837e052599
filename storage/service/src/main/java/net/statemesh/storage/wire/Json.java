// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.wire;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import net.statemesh.block.catalog.Command;

/**
 * Encodes infrequent messages as JSON. Unknown fields are ignored, so later versions may add some. Missing fields
 * become null or 0.
 */
public final class Json {
    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "kind")
    private interface NamedByKind {}

    private static final ObjectMapper MAPPER = net.statemesh.machine.Json.tolerant()
            .rebuild()
            .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
            .addMixIn(Command.class, NamedByKind.class)
            .registerSubtypes(Command.class.getPermittedSubclasses())
            .addModule(net.statemesh.machine.Json.pathsAsText())
            .build();

    private Json() {}

    public static byte[] bytes(Object value) {
        return net.statemesh.machine.Json.bytes(MAPPER, value);
    }

    public static <T> T read(byte[] json, Class<T> type) {
        return net.statemesh.machine.Json.read(MAPPER, json, type);
    }
}
