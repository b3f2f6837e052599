// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.QueryStringEncoder;
import io.netty.util.ReferenceCountUtil;
import java.nio.charset.StandardCharsets;
import java.util.List;
import net.statemesh.kube.embedded.crud.ResourceService;
import net.statemesh.kube.embedded.http.Exchange;
import net.statemesh.kube.embedded.http.Stream;
import net.statemesh.kube.embedded.request.ResourceCall;
import net.statemesh.kube.embedded.status.ApiException;
import net.statemesh.kube.embedded.store.ObjectStore;
import org.jspecify.annotations.Nullable;

/** Serves {@code pods/NAME/log} by streaming from the kubelet, with backpressure. */
public final class PodLogs implements ResourceService.Subresource {
    private static final List<String> PASSED_ON =
            List.of("follow", "previous", "sinceSeconds", "sinceTime", "timestamps", "tailLines", "limitBytes");
    private static final int MAX_ERROR_BYTES = 8 << 10;

    private final ObjectStore store;
    private final KubeletConnector connector;

    public PodLogs(ObjectStore store, KubeletConnector connector) {
        this.store = store;
        this.connector = connector;
    }

    @Override
    public void serve(ResourceCall call) {
        String container = KubeletAddress.container(store, call);
        if (KubeletAddress.node(store, call).isEmpty()) {
            call.exchange().send(204, "text/plain", new byte[0]); // An unscheduled pod has no logs.
            return;
        }
        KubeletAddress kubelet = KubeletAddress.of(store, call);
        QueryStringEncoder target = new QueryStringEncoder(
                "/containerLogs/" + call.path().namespace() + "/" + call.path().name() + "/" + container);
        for (String name : PASSED_ON) {
            String value = call.http().parameter(name);
            if (!value.isEmpty()) {
                target.addParam(name, value);
            }
        }
        Exchange exchange = call.exchange();
        connector.connect(
                kubelet,
                exchange.channel().eventLoop(),
                KubeletConnector.outcome(
                        connected -> sendRequest(connected, call, kubelet, target.toString()),
                        why -> exchange.refuse(ApiException.of(502, "BadGateway", why))));
    }

    private static void sendRequest(Channel connected, ResourceCall call, KubeletAddress kubelet, String target) {
        connected.pipeline().addLast(new HttpClientCodec()).addLast(new LogForwarder(call));
        DefaultFullHttpRequest request = new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, target);
        request.headers().set(HttpHeaderNames.HOST, kubelet.address().getHostString());
        request.headers().set(HttpHeaderNames.CONNECTION, "close");
        var _ = connected.writeAndFlush(request);
    }

    private static final class LogForwarder extends ChannelInboundHandlerAdapter {
        private final ResourceCall call;
        private final StringBuilder error = new StringBuilder();
        private @Nullable Stream stream;
        private int status;
        private boolean done;

        LogForwarder(ResourceCall call) {
            this.call = call;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof HttpResponse response) {
                begin(context, response);
            }
            if (message instanceof HttpContent content) {
                body(context, content);
            } else {
                ReferenceCountUtil.release(message);
            }
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            Stream to = stream;
            if (to != null && !done) {
                to.flush();
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            finish("the node closed the connection");
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            var _ = context.close();
        }

        private void begin(ChannelHandlerContext context, HttpResponse response) {
            status = response.status().code();
            if (status == 200) {
                Stream to = call.exchange().stream(call.http(), "text/plain");
                to.onWritable(() -> context.channel().config().setAutoRead(true));
                to.onGone(() -> disconnect(context));
                stream = to;
            }
        }

        private static void disconnect(ChannelHandlerContext context) {
            var _ = context.close();
        }

        private void body(ChannelHandlerContext context, HttpContent content) {
            ByteBuf piece = content.content();
            Stream to = stream;
            if (to != null) {
                to.write(piece.retain());
                if (!to.channel().isWritable()) {
                    context.channel().config().setAutoRead(false);
                }
            } else if (error.length() + piece.readableBytes() <= MAX_ERROR_BYTES) {
                error.append(piece.toString(StandardCharsets.UTF_8));
            }
            boolean last = content instanceof LastHttpContent;
            content.release();
            if (last) {
                finish(error.toString().strip());
                var _ = context.close();
            }
        }

        private void finish(String why) {
            if (done) {
                return;
            }
            done = true;
            Stream to = stream;
            if (to != null) {
                to.end();
            } else {
                int code = status == 0 ? 502 : status;
                String reason = code == 400 ? "BadRequest" : code == 404 ? "NotFound" : "InternalError";
                call.exchange().refuse(ApiException.of(code, reason, why));
            }
        }
    }
}
