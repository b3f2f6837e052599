// SPDX-License-Identifier: Apache-2.0
package net.statemesh.chain.clients;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.net.http.WebSocket;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** Questions about the newest block, while there is a newer one every few milliseconds. */
@Tag("acceptance")
@Timeout(60)
@ExtendWith(Chains.Provider.class)
class MovingHeadTest {
    private static final int PAYMENTS = 20;
    private static final String GUEST = Account.GUEST.address().toString();

    /** Fantom-foundation/Sonic#399, #236: a block was announced some milliseconds before its state could be read. */
    @Test
    void announcedBlockCanBeAskedAboutAtOnce(Chains chains) throws Exception {
        Requests requests = new Requests(chains.ours);
        Messages messages = new Messages();
        WebSocket socket = requests.http()
                .newWebSocketBuilder()
                .buildAsync(URI.create(chains.ours.webSocket()), messages)
                .join();
        socket.sendText("{\"id\":1,\"method\":\"eth_subscribe\",\"params\":[\"newHeads\"]}", true)
                .join();
        assertThat(messages.all.take()).contains("\"id\":1");
        long nonce = requests.number("eth_getTransactionCount", GUEST, "pending");
        for (int i = 0; i < PAYMENTS; i++) {
            String hash = requests.ask("eth_sendRawTransaction", Payments.signed(Account.GUEST, nonce + i))
                    .asText();
            JsonNode block;
            boolean isIncluded;
            do {
                JsonNode head = Workbench.JSON.readTree(messages.all.take()).at("/params/result");
                Map<String, String> choice =
                        Map.of("blockHash", head.get("hash").asText());
                block = requests.ask("eth_getBlockByHash", head.get("hash").asText(), false);
                isIncluded = block.get("transactions").toString().contains(hash);
                assertThat(requests.number("eth_getTransactionCount", GUEST, choice))
                        .isEqualTo(nonce + i + (isIncluded ? 1 : 0));
            } while (!isIncluded);
            assertThat(requests.ask("eth_getTransactionReceipt", hash).get("blockHash"))
                    .isEqualTo(block.get("hash"));
        }
        socket.abort();
    }

    /** 0xsoniclabs/sonic#1046: on a node that forgets states, questions about the newest one failed whenever there was a new block. */
    @Test
    void latestIsThereThoughStatesAreForgotten() throws Exception {
        try (DevNode node = new DevNode(1)) {
            Requests requests = new Requests(new Chain("forgetful", node.port()));
            for (int nonce = 0; nonce < PAYMENTS; nonce++) {
                requests.ask("eth_sendRawTransaction", Payments.signed(Account.GUEST, nonce));
                while (requests.number("eth_getTransactionCount", GUEST, "latest") <= nonce) {
                    // each of these throws when it is an error
                    requests.ask("eth_call", Map.of("to", GUEST), "latest");
                    requests.ask("eth_getCode", GUEST, "latest");
                }
            }
        }
    }

    private static final class Messages implements WebSocket.Listener {
        final BlockingQueue<String> all = new LinkedBlockingQueue<>();
        private final StringBuilder part = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean isLast) {
            part.append(data);
            if (isLast) {
                all.add(part.toString());
                part.setLength(0);
            }
            return WebSocket.Listener.super.onText(socket, data, isLast);
        }
    }
}
