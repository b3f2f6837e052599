// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.evm;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;

/**
 * An EIP-712 message whose fields are addresses, unsigned integers or {@code bytes32}.
 *
 * @param type such as {@code Mail(address to,uint256 amount)}
 */
public record TypedMessage(TypedData domain, String type, List<Word> fields) {
    public Word digest() {
        return domain.digest(type, fields.toArray(Word[]::new));
    }

    /** The argument of a wallet's {@code eth_signTypedData_v4}. */
    public ObjectNode toJson() {
        ObjectNode json = Json.object().put("primaryType", nameOf(type));
        ObjectNode types = json.putObject("types");
        describe(TypedData.DOMAIN, types);
        ArrayNode members = describe(type, types);
        json.putObject("domain")
                .put("name", domain.name())
                .put("version", "1")
                .put("chainId", domain.chainId())
                .put("verifyingContract", domain.contract().toString());
        ObjectNode message = json.putObject("message");
        for (int i = 0; i < fields.size(); i++) {
            Word value = fields.get(i);
            message.put(
                    members.path(i).path("name").asText(),
                    switch (members.path(i).path("type").asText()) {
                        case "address" -> Address.of(value).toString();
                        case "bytes32" -> value.toString();
                        default -> value.toBigInteger().toString();
                    });
        }
        return json;
    }

    private static ArrayNode describe(String type, ObjectNode types) {
        ArrayNode members = types.putArray(nameOf(type));
        for (String member :
                type.substring(type.indexOf('(') + 1, type.length() - 1).split(",", -1)) {
            String[] parts = member.split(" ", -1);
            members.addObject().put("name", parts[1]).put("type", parts[0]);
        }
        return members;
    }

    private static String nameOf(String type) {
        return type.substring(0, type.indexOf('('));
    }
}
