// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.probe;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Int32Value;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCalls;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class GrpcProbeTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    @Test
    void onlyServingIsWell() throws Exception {
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(ServerServiceDefinition.builder("grpc.health.v1.Health")
                        .addMethod(GrpcProbe.CHECK, ServerCalls.asyncUnaryCall((service, answer) -> {
                            answer.onNext(Int32Value.of(service.getValue().isEmpty() ? 1 : 2));
                            answer.onCompleted();
                        }))
                        .build())
                .build()
                .start();
        InetSocketAddress at = new InetSocketAddress(InetAddress.getLoopbackAddress(), server.getPort());
        try {
            assertThat(GrpcProbe.check(at, "", LIMIT).success()).isTrue();
            assertThat(GrpcProbe.check(at, "db", LIMIT))
                    .isEqualTo(new Prober.Answer(false, "gRPC service \"db\" is not serving"));
        } finally {
            server.shutdownNow().awaitTermination();
        }
        assertThat(GrpcProbe.check(at, "", LIMIT).evidence()).contains("UNAVAILABLE");
    }
}
