// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import net.statemesh.evm.type.Address;
import net.statemesh.ledger.execution.ExecutedBlock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class AnnouncerTest {
    @Test
    void burstOfTransactionsCostsNoSubscriberABlock() throws Exception {
        SmallChain chain = new SmallChain(Map.of());
        chain.send(SmallChain.OWNER, Optional.of(Address.ZERO), 21_000, 1, "");
        ExecutedBlock first = chain.block();
        ExecutedBlock second = chain.block();
        ExecutedBlock third = chain.block();
        BlockingQueue<String> heard = new LinkedBlockingQueue<>();
        Semaphore mayGoOn = new Semaphore(0);
        try (Announcer announcer = new Announcer()) {
            Subscriptions subscriber = new Subscriptions(
                    news -> {
                        heard.add(new String(news, StandardCharsets.UTF_8));
                        mayGoOn.acquireUninterruptibly();
                    },
                    announcer.interests);
            subscriber.answer("eth_subscribe", new Arguments(new ObjectMapper().readTree("[\"newHeads\"]")));
            subscriber.answered();
            announcer.add(subscriber);
            announcer.appended(first);
            assertThat(heard.take()).contains("\"number\":\"0x1\"");

            announcer.appended(second);
            for (int i = 0; i < 3 * Announcer.MAX_WAITING; i++) {
                announcer.pending(first.transactions().getFirst());
            }
            announcer.appended(third);
            mayGoOn.release(3);
            assertThat(heard.take()).contains("\"number\":\"0x2\"");
            assertThat(heard.take()).contains("\"number\":\"0x3\"");
        }
    }
}
