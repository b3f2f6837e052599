// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge.route;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.ByteBuffer;
import java.util.List;
import net.statemesh.client.ChainClient;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;

/**
 * What attesters sign.
 *
 * @param zone the pot that receives a deposit. If it is zero, unknown or closed, the recipient's wallet does.
 */
public record Transfer(long id, Address recipient, long amountMicros, Word zone) {
    static Transfer ofLog(JsonNode log) {
        ByteBuffer data = ByteBuffer.wrap(Bytes.ofHex(log.path("data").asText()).shared());
        return new Transfer(
                ChainClient.number(log.path("topics").path(1)).longValueExact(),
                Address.of(Word.read(data)),
                Word.read(data).toBigInteger().longValueExact(),
                Word.read(data));
    }

    List<Object> struct() {
        return List.of(id, recipient, amountMicros, zone);
    }
}
