// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.cri;

import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import java.util.Iterator;
import java.util.function.BooleanSupplier;
import net.statemesh.node.cri.wire.Envelope;
import net.statemesh.node.cri.wire.EventsGrpc;
import net.statemesh.node.cri.wire.SubscribeRequest;

/**
 * Signals when a containerd task starts, exits or runs out of memory. The events' contents are ignored, so a lost event
 * only delays detection until the next periodic listing.
 */
public final class RuntimeEvents {
    private static final Metadata.Key<String> NAMESPACE =
            Metadata.Key.of("containerd-namespace", Metadata.ASCII_STRING_MARSHALLER);
    private static final String FILTER = "namespace==k8s.io,topic~=\"/tasks/(start|exit|oom)\"";

    private final EventsGrpc.EventsBlockingStub events;

    public RuntimeEvents(CriChannel channel) {
        Metadata headers = new Metadata();
        headers.put(NAMESPACE, "k8s.io");
        this.events = EventsGrpc.newBlockingStub(channel.channel())
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    /**
     * Runs {@code onEvent} for each event and when the stream fails. It blocks until the stream ends or the thread is
     * interrupted.
     */
    public void listen(Runnable onEvent, BooleanSupplier closed) {
        Context.CancellableContext context = Context.current().withCancellation();
        try {
            context.run(() -> {
                Iterator<Envelope> stream = events.subscribe(
                        SubscribeRequest.newBuilder().addFilters(FILTER).build());
                while (!closed.getAsBoolean() && stream.hasNext()) {
                    stream.next();
                    onEvent.run();
                }
            });
        } catch (StatusRuntimeException e) {
            onEvent.run();
        } finally {
            context.cancel(null);
        }
    }
}
