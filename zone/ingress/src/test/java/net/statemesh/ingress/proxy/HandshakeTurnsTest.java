// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HandshakeTurnsTest {
    private final Deque<Runnable> turns = new ArrayDeque<>();
    private final List<String> begun = new ArrayList<>();
    private final HandshakeTurns handshakes = new HandshakeTurns(turns::add);

    private void begin(String... names) {
        Stream.of(names).forEach(name -> handshakes.begin(() -> begun.add(name)));
    }

    @Test
    void oneBeginsInEachTurnAndAnIdleLoopIsLeftAlone() {
        begin("a", "b", "c");
        assertThat(begun).containsExactly("a");
        turns.remove().run();
        assertThat(begun).containsExactly("a", "b");
        turns.remove().run();
        turns.remove().run();
        assertThat(turns).isEmpty();

        begin("d");
        assertThat(begun).containsExactly("a", "b", "c", "d");
    }
}
