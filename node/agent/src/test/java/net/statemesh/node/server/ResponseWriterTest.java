// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ResponseWriterTest {
    private final List<String> order = new ArrayList<>();

    /** The client that has an answer may send its next request at once. */
    @Test
    void requestIsOverBeforeItsClientCanSeeTheAnswer() {
        EmbeddedChannel channel = new EmbeddedChannel(new Client(), new ChannelInboundHandlerAdapter());
        ResponseWriter answer =
                new ResponseWriter(channel.pipeline().lastContext(), new Writability(), () -> order.add("over"));

        answer.send(200, "text/plain", "ok");

        assertThat(channel.<HttpResponse>readOutbound().status().code()).isEqualTo(200);
        assertThat(order).containsExactly("over", "seen");
    }

    private final class Client extends ChannelOutboundHandlerAdapter {
        @Override
        public void flush(ChannelHandlerContext context) {
            context.flush();
            order.add("seen");
        }
    }
}
