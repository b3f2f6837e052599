// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Refuses request fields that the node would otherwise ignore. */
final class KnownFields {
    private KnownFields() {}

    /** Throws IllegalArgumentException for any other field, unless it is null or an empty list, which asks for nothing. */
    static void require(JsonNode object, List<String> accepted) {
        require(object, accepted, Set.of());
    }

    /** The same, but also lets fields pass that cannot change the result. */
    static void require(JsonNode object, List<String> accepted, Set<String> harmless) {
        if (!object.isObject() && !object.isMissingNode() && !object.isNull()) {
            throw new IllegalArgumentException("an object with named fields is expected, not " + object.getNodeType());
        }
        for (Map.Entry<String, JsonNode> field : object.properties()) {
            JsonNode value = field.getValue();
            boolean isUnset = value.isNull() || (value.isArray() && value.isEmpty());
            if (!isUnset && !accepted.contains(field.getKey()) && !harmless.contains(field.getKey())) {
                throw new IllegalArgumentException("the field '" + Hex.shortened(field.getKey())
                        + "' is not supported; accepted: " + String.join(", ", accepted));
            }
        }
    }

    /** The same for an argument of a request. */
    static void requireOf(int argument, JsonNode object, String... accepted) throws RpcException {
        try {
            require(object, List.of(accepted));
        } catch (IllegalArgumentException e) {
            throw RpcException.argument(argument, "" + e.getMessage());
        }
    }
}
