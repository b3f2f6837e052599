// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeferredFlushesTest {
    private final List<Runnable> tasks = new ArrayList<>();
    private final DeferredFlushes flushes = new DeferredFlushes(tasks::add);

    private static final class Connection extends SweptHandler {
        @Override
        void sweep(int tick) {}
    }

    private final Connection first = new Connection();
    private final Connection second = new Connection();
    private final EmbeddedChannel firstChannel = new EmbeddedChannel(first);
    private final EmbeddedChannel secondChannel = new EmbeddedChannel(second);

    private void write(Connection connection, String message) {
        connection.writeLean(message);
        flushes.add(connection);
    }

    @Test
    void oneTaskFlushesAllConnections() {
        write(first, "a");
        write(second, "b");
        assertThat(firstChannel.outboundMessages()).isEmpty();
        assertThat(tasks).hasSize(1);

        tasks.removeFirst().run();

        assertThat(firstChannel.outboundMessages()).containsExactly("a");
        assertThat(secondChannel.outboundMessages()).containsExactly("b");
    }

    @Test
    void writeAfterAFlushSchedulesAnother() {
        write(first, "a");
        tasks.removeFirst().run();

        write(first, "b");
        tasks.removeFirst().run();

        assertThat(firstChannel.outboundMessages()).containsExactly("a", "b");
    }

    @Test
    void closingSendsDeferredWritesFirst() {
        write(first, "a");

        first.closeChannel();

        assertThat(firstChannel.outboundMessages()).containsExactly("a");
        assertThat(firstChannel.isOpen()).isFalse();
    }
}
