// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.function.Function;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;

/** The positional parameters of a request. A null parameter counts as absent. */
final class Arguments {
    private final JsonNode list;

    /** Wraps an array, or a missing node for no parameters. */
    Arguments(JsonNode list) {
        this.list = list;
    }

    boolean has(int index) {
        return list.hasNonNull(index);
    }

    JsonNode node(int index) throws RpcException {
        JsonNode node = list.get(index);
        if (node == null || node.isNull()) {
            throw new RpcException(RpcException.INVALID_ARGUMENT, "missing value for required argument " + index);
        }
        return node;
    }

    JsonNode object(int index) throws RpcException {
        JsonNode node = node(index);
        if (!node.isObject()) {
            throw RpcException.argument(index, "an object with named fields is expected");
        }
        return node;
    }

    String text(int index) throws RpcException {
        JsonNode node = node(index);
        if (!node.isTextual()) {
            throw RpcException.argument(index, "a string is expected, not " + node.getNodeType());
        }
        return node.textValue();
    }

    private <T> T parsed(int index, Function<String, T> parser) throws RpcException {
        String text = text(index);
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException e) {
            throw RpcException.argument(index, "" + e.getMessage());
        }
    }

    Address address(int index) throws RpcException {
        return parsed(index, Hex::toAddress);
    }

    Word hash(int index) throws RpcException {
        return parsed(index, Hex::toHash);
    }

    Bytes bytes(int index) throws RpcException {
        return parsed(index, Hex::toBytes);
    }

    /** Parses a hexadecimal quantity, or a JSON number, which some clients send. */
    long number(int index) throws RpcException {
        JsonNode node = node(index);
        if (node.isIntegralNumber() && node.canConvertToLong() && node.longValue() >= 0) {
            return node.longValue();
        }
        return parsed(index, Hex::toLong);
    }

    boolean flag(int index) throws RpcException {
        JsonNode node = list.get(index);
        if (node == null || node.isNull()) {
            return false;
        }
        if (!node.isBoolean()) {
            throw RpcException.argument(index, "true or false is expected");
        }
        return node.booleanValue();
    }

    Optional<JsonNode> optional(int index) {
        return has(index) ? Optional.of(list.get(index)) : Optional.empty();
    }
}
