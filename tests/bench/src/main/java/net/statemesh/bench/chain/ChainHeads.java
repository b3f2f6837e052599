// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.chain;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.util.concurrent.CompletionStage;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;

/** Tells a witness of each block that a node announces, for as long as the node lives. */
final class ChainHeads implements WebSocket.Listener {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private final ChainNode node;
    private final ChainWitness witness;
    private final StringBuilder text = new StringBuilder();

    private ChainHeads(ChainNode node, ChainWitness witness) {
        this.node = node;
        this.witness = witness;
    }

    /** From now on. */
    static void follow(ChainNode node, URI rpc, ChainWitness witness) {
        HTTP.newWebSocketBuilder()
                .buildAsync(URI.create("ws://" + rpc.getAuthority()), new ChainHeads(node, witness))
                .join()
                .sendText("{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"eth_subscribe\",\"params\":[\"newHeads\"]}", true)
                .join();
    }

    @Override
    public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean isLast) {
        text.append(data);
        if (isLast) {
            heard(text.toString());
            text.setLength(0);
        }
        socket.request(1);
        return null;
    }

    private void heard(String message) {
        try {
            JsonNode head = Json.standard().readTree(message).path("params").path("result");
            if (head.has("hash")) {
                witness.block(node, number(head.get("number")), head.get("hash").textValue());
            }
        } catch (JsonProcessingException e) {
            witness.violated(node.name + " announces what is no JSON: " + message);
        }
    }

    static long number(JsonNode hex) {
        return Long.parseLong(hex.textValue().substring(2), 16);
    }

    @Override
    public void onError(WebSocket socket, Throwable error) {
        // the node has died: whoever starts it again follows it again
    }
}
