// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.protocol;

import com.fasterxml.jackson.databind.ObjectMapper;

/**
 * The JSON mapper of this module. It refuses unknown and repeated fields, because ignoring one could drop a
 * restriction.
 */
public final class Json {
    public static final ObjectMapper MAPPER = net.statemesh.machine.Json.strict();

    private Json() {}

    public static byte[] write(Object value) {
        return net.statemesh.machine.Json.bytes(MAPPER, value);
    }

    /** Reads JSON that this server has stored. */
    public static <T> T read(byte[] json, Class<T> type) {
        return net.statemesh.machine.Json.read(MAPPER, json, type);
    }
}
