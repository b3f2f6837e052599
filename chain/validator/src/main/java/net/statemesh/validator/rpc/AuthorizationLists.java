// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import net.statemesh.evm.transaction.Authorization;

/** The {@code authorizationList} of EIP-7702 in JSON. */
final class AuthorizationLists {
    private static final List<String> FIELDS = List.of("chainId", "address", "nonce", "yParity", "v", "r", "s");
    private static final int LEGACY_V = 27;
    private static final int MAX_PARITY = 255;

    private AuthorizationLists() {}

    /** Throws IllegalArgumentException with the index and the field of a malformed entry. */
    static List<Authorization> parse(JsonNode list) {
        List<Authorization> parsed = new ArrayList<>();
        for (JsonNode entry : list) {
            try {
                parsed.add(entry(entry));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("authorizationList[" + parsed.size() + "]: " + e.getMessage(), e);
            }
        }
        return parsed;
    }

    private static Authorization entry(JsonNode entry) {
        KnownFields.require(entry, FIELDS);
        boolean hasOnlyV = entry.hasNonNull("v") && !entry.hasNonNull("yParity");
        long parity = required(entry, hasOnlyV ? "v" : "yParity", Hex::toLong);
        if (parity > MAX_PARITY) {
            throw new IllegalArgumentException("yParity is " + parity + "; it must be 0 or 1");
        }
        return new Authorization(
                required(entry, "chainId", Hex::toNumber),
                required(entry, "address", Hex::toAddress),
                required(entry, "nonce", Hex::toLong),
                (int) (hasOnlyV && parity >= LEGACY_V ? parity - LEGACY_V : parity),
                required(entry, "r", Hex::toNumber),
                required(entry, "s", Hex::toNumber));
    }

    private static <T> T required(JsonNode entry, String name, Function<String, T> parser) {
        T value = CallRequest.field(entry, name, parser);
        if (value == null) {
            throw new IllegalArgumentException(name + " is missing; an authorization must be complete and signed");
        }
        return value;
    }

    static ArrayNode render(List<Authorization> authorizations) {
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        for (Authorization each : authorizations) {
            list.addObject()
                    .put("chainId", Hex.number(each.chainId()))
                    .put("address", each.address().toString())
                    .put("nonce", Hex.number(each.nonce()))
                    .put("yParity", Hex.number(each.yParity()))
                    .put("r", Hex.number(each.r()))
                    .put("s", Hex.number(each.s()));
        }
        return list;
    }
}
