// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.probe;

import com.google.protobuf.Int32Value;
import com.google.protobuf.StringValue;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import java.net.InetSocketAddress;
import java.time.Duration;

/** Runs a gRPC health check without TLS, as the kubelet does. */
final class GrpcProbe {

    private static final int SERVING = 1;
    private static final int MAX_RESPONSE_BYTES = 1 << 10;

    /** The request and the response have one field each, so these wrapper types have the same wire format. */
    static final MethodDescriptor<StringValue, Int32Value> CHECK = MethodDescriptor.newBuilder(
                    ProtoUtils.marshaller(StringValue.getDefaultInstance()),
                    ProtoUtils.marshaller(Int32Value.getDefaultInstance()))
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName("grpc.health.v1.Health/Check")
            .build();

    private GrpcProbe() {}

    /** Checks one service, or the whole server if {@code service} is empty. */
    static Prober.Answer check(InetSocketAddress server, String service, Duration timeout) {
        ManagedChannel channel = NettyChannelBuilder.forAddress(server)
                .usePlaintext()
                .directExecutor()
                .maxInboundMessageSize(MAX_RESPONSE_BYTES)
                .build();
        try {
            int status = ClientCalls.blockingUnaryCall(
                            channel, CHECK, CallOptions.DEFAULT.withDeadlineAfter(timeout), StringValue.of(service))
                    .getValue();
            return new Prober.Answer(
                    status == SERVING,
                    "gRPC service \"" + service + "\" is " + (status == SERVING ? "serving" : "not serving"));
        } catch (StatusRuntimeException e) {
            return new Prober.Answer(false, "gRPC health check at port " + server.getPort() + ": " + e.getMessage());
        } finally {
            channel.shutdownNow();
        }
    }
}
