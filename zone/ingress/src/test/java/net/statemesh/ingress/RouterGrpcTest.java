// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.common.util.concurrent.ListenableFuture;
import io.grpc.CallOptions;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.route.RequestMatch;
import net.statemesh.api.route.RulesJson;
import net.statemesh.ingress.route.ApplicationRoutes;
import net.statemesh.ingress.route.Balancing;
import net.statemesh.ingress.route.Branching;
import net.statemesh.ingress.route.Handling;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** gRPC through the router, spoken by grpc-java on both sides. */
class RouterGrpcTest {
    private static final int MESSAGES = 50;
    private static final int CALLS = 8;

    private static final MethodDescriptor<String, String> REPEAT = MethodDescriptor.<String, String>newBuilder()
            .setType(MethodDescriptor.MethodType.SERVER_STREAMING)
            .setFullMethodName("test.Echo/Repeat")
            .setRequestMarshaller(new Text())
            .setResponseMarshaller(new Text())
            .build();
    private static final MethodDescriptor<String, String> ECHO = REPEAT.toBuilder()
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName("test.Echo/Echo")
            .build();
    private static final MethodDescriptor<String, String> CHAT = REPEAT.toBuilder()
            .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
            .setFullMethodName("test.Echo/Chat")
            .build();
    private static final MethodDescriptor<String, String> HANG = REPEAT.toBuilder()
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName("test.Echo/Hang")
            .build();
    private static final MethodDescriptor<String, String> REFUSE = REPEAT.toBuilder()
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName("test.Echo/Refuse")
            .build();

    private static final Duration PATIENCE = Duration.ofSeconds(20);

    @TempDir
    private Path folder;

    private final CountDownLatch hanging = new CountDownLatch(1);
    private RouterFixture fixture;
    private Server server;
    private ManagedChannel channel;

    @BeforeEach
    void start() throws IOException {
        fixture = new RouterFixture(folder);
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(ServerServiceDefinition.builder("test.Echo")
                        .addMethod(REPEAT, ServerCalls.asyncServerStreamingCall(RouterGrpcTest::repeat))
                        .addMethod(ECHO, ServerCalls.asyncUnaryCall((request, observer) -> {
                            observer.onNext(request);
                            observer.onCompleted();
                        }))
                        .addMethod(CHAT, ServerCalls.asyncBidiStreamingCall(responses -> responses))
                        .addMethod(HANG, ServerCalls.asyncUnaryCall((_, _) -> hanging.countDown()))
                        .addMethod(
                                REFUSE,
                                ServerCalls.asyncUnaryCall(
                                        (request, observer) -> observer.onError(Status.FAILED_PRECONDITION
                                                .withDescription(request)
                                                .asRuntimeException())))
                        .build())
                .build()
                .start();
        channel = NettyChannelBuilder.forAddress("127.0.0.1", fixture.port())
                .overrideAuthority(RouterFixture.SHOP)
                .sslContext(GrpcSslContexts.forClient()
                        .trustManager(fixture.authority.certificate())
                        .build())
                .build();
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        server.shutdownNow();
        fixture.close();
    }

    @Test
    void streamOfMessagesAndStatusPass() {
        fixture.route(server.getPort());
        List<String> received = new ArrayList<>();

        Iterator<String> answers =
                ClientCalls.blockingServerStreamingCall(channel, REPEAT, CallOptions.DEFAULT, "hello");
        answers.forEachRemaining(received::add);

        assertThat(received).hasSize(MESSAGES).containsOnly("hello");
    }

    @Test
    void bytesOfMessagesAreCounted() {
        fixture.route(server.getPort());
        assertThat(fixture.router().takeDeliveredBytes()).isEmpty();

        ClientCalls.blockingServerStreamingCall(channel, REPEAT, CallOptions.DEFAULT, "hello")
                .forEachRemaining(_ -> {});

        // Each message has a prefix of five bytes.
        assertThat(fixture.router().takeDeliveredBytes().values()).containsExactly(MESSAGES * 10L);
    }

    /** As a GRPCRoute has it: a method is an exact path, and metadata are headers. */
    @Test
    void callTakesTheBranchOfItsMethodAndMetadata() {
        Branching canary = new Branching(new RequestMatch(null, Map.of("env", "canary"), Map.of()), List.of(), false);
        fixture.serve(new ApplicationRoutes.PathClaim(
                RouterFixture.SHOP,
                "/test.Echo/Echo",
                true,
                80,
                Balancing.ROUND_ROBIN,
                RouterFixture.endpoints(server.getPort()),
                null,
                new Handling(Entrypoint.Protocol.HTTP, null, null, List.of(), 0, canary)));
        Metadata metadata = new Metadata();
        metadata.put(Metadata.Key.of("env", Metadata.ASCII_STRING_MARSHALLER), "canary");
        var ofCanary = ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(metadata));

        assertThat(ClientCalls.blockingUnaryCall(ofCanary, ECHO, CallOptions.DEFAULT, "hi"))
                .isEqualTo("hi");
        assertThatThrownBy(() -> ClientCalls.blockingUnaryCall(channel, ECHO, CallOptions.DEFAULT, "hi"))
                .hasMessageStartingWith("UNIMPLEMENTED");
        assertThatThrownBy(() -> ClientCalls.blockingUnaryCall(ofCanary, REFUSE, CallOptions.DEFAULT, "hi"))
                .hasMessageStartingWith("UNIMPLEMENTED");
    }

    @Test
    @Tag("property")
    void messagesOfAnySizePassBothWays() {
        fixture.route(server.getPort());
        long seed = Long.getLong("statemesh.seed", System.nanoTime());
        Random random = new Random(seed);

        Map<String, CompletableFuture<String>> echoes = new LinkedHashMap<>();
        for (int call = 0; call < 10 * CALLS; call++) {
            String message = call + "x".repeat(random.nextInt(1 << random.nextInt(20)));
            echoes.put(
                    message,
                    CompletableFuture.supplyAsync(
                            () -> ClientCalls.blockingUnaryCall(channel, ECHO, CallOptions.DEFAULT, message),
                            Thread.ofVirtual()::start));
        }

        echoes.forEach((message, echo) -> assertThat(echo.join().equals(message))
                .as("seed %d, %d bytes", seed, message.length())
                .isTrue());
    }

    @Test
    void callToAReplicaWhoseNodeDiesEndsAtOnce() throws InterruptedException {
        fixture.route(server.getPort());
        ListenableFuture<String> call =
                ClientCalls.futureUnaryCall(channel.newCall(HANG, CallOptions.DEFAULT), "hello");
        hanging.await();

        fixture.lose(server.getPort());

        assertThat(call)
                .failsWithin(PATIENCE)
                .withThrowableOfType(ExecutionException.class)
                .withMessageContaining("UNAVAILABLE");
    }

    @ParameterizedTest
    @ValueSource(ints = {1020, 1 << 20})
    void callBeyondTheBodyLimitIsRefused(int messageBytes) {
        Handling limited = Handling.of(Entrypoint.Protocol.HTTP, null, RulesJson.read("{maxBodyBytes: 1024}"));
        fixture.serve(RouterFixture.claim(RouterFixture.SHOP, "/", limited, server.getPort()));

        assertThatThrownBy(() ->
                        ClientCalls.blockingUnaryCall(channel, ECHO, CallOptions.DEFAULT, "x".repeat(messageBytes)))
                .hasMessageStartingWith("RESOURCE_EXHAUSTED: SM-INGRESS-110");
        // With its prefix of five bytes, this message just fits.
        assertThat(ClientCalls.blockingUnaryCall(channel, ECHO, CallOptions.DEFAULT, "x".repeat(1019)))
                .hasSize(1019);
    }

    @Test
    void bodyLimitCountsAllMessagesOfAStream() throws InterruptedException, StatusException {
        Handling limited = Handling.of(Entrypoint.Protocol.HTTP, null, RulesJson.read("{maxBodyBytes: 1024}"));
        fixture.serve(RouterFixture.claim(RouterFixture.SHOP, "/", limited, server.getPort()));
        BlockingClientCall<String, String> call =
                ClientCalls.blockingBidiStreamingCall(channel, CHAT, CallOptions.DEFAULT);

        call.write("x".repeat(600));
        assertThat(call.read()).hasSize(600);
        call.write("x".repeat(600));

        assertThatThrownBy(call::read).hasMessageStartingWith("RESOURCE_EXHAUSTED: SM-INGRESS-110");
    }

    @Test
    void statusOfAFailedCallPasses() {
        fixture.route(server.getPort());

        assertThatThrownBy(() -> ClientCalls.blockingUnaryCall(channel, REFUSE, CallOptions.DEFAULT, "not now"))
                .isInstanceOfSatisfying(StatusRuntimeException.class, refused -> {
                    assertThat(refused.getStatus().getCode()).isEqualTo(Status.Code.FAILED_PRECONDITION);
                    assertThat(refused.getStatus().getDescription()).isEqualTo("not now");
                });
    }

    @Test
    void callsWaitForAnApplicationThatSleeps() {
        fixture.routeSleeper();
        String large = "x".repeat(1 << 20);
        List<ListenableFuture<String>> calls = Stream.of("small", large)
                .map(text -> ClientCalls.futureUnaryCall(channel.newCall(ECHO, CallOptions.DEFAULT), text))
                .toList();
        fixture.awaitHeld(2);
        fixture.pass(Limits.DEFAULTS.holdSeconds() - 1);

        fixture.routeSleeper(server.getPort());

        assertThat(calls.getFirst()).succeedsWithin(PATIENCE).isEqualTo("small");
        assertThat(calls.getLast()).succeedsWithin(PATIENCE).matches(large::equals);
        fixture.awaitHeld(0);
    }

    @Test
    void callForAnApplicationThatDoesNotWakeIsUnavailable() {
        fixture.routeSleeper();
        CompletableFuture<Status> refusal = CompletableFuture.supplyAsync(this::refusal);
        fixture.awaitHeld(1);

        fixture.pass(Limits.DEFAULTS.holdSeconds());

        assertThat(refusal.join().getDescription()).contains("SM-INGRESS-113");
    }

    @Test
    void callWithoutAReplicaIsUnavailable() {
        fixture.route();

        assertThatThrownBy(() -> ClientCalls.blockingUnaryCall(channel, REFUSE, CallOptions.DEFAULT, "x"))
                .isInstanceOfSatisfying(StatusRuntimeException.class, refused -> {
                    assertThat(refused.getStatus().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
                    assertThat(refused.getStatus().getDescription()).contains("SM-INGRESS-103");
                });
    }

    @Test
    void callThatNoReplicaAcceptsInTimeIsToldSo() throws IOException {
        Backend deaf = fixture.backendThatIsDeaf(Backend.answering("never"));
        fixture.route(deaf.port());
        try (Crowd _ = Crowd.before(deaf.port())) {
            CompletableFuture<Status> refusal = CompletableFuture.supplyAsync(this::refusal);
            await().atMost(PATIENCE).until(() -> fixture.metric("connect_failures_total") > 0);

            await().until(() -> {
                fixture.pass(1);
                return refusal.isDone();
            });

            assertThat(refusal.join().getDescription()).contains("SM-INGRESS-107");
        }
    }

    @Test
    void callsBeyondWhatAReplicaTakesOverOneConnectionGoOverOthers() throws Exception {
        CountDownLatch all = new CountDownLatch(CALLS);
        Server narrow = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .maxConcurrentCallsPerConnection(2)
                .addService(ServerServiceDefinition.builder("test.Echo")
                        .addMethod(REPEAT, ServerCalls.asyncServerStreamingCall((request, observer) -> {
                            all.countDown();
                            awaitUninterruptibly(all);
                            observer.onCompleted();
                        }))
                        .build())
                .build()
                .start();
        fixture.route(narrow.getPort());

        List<CompletableFuture<Integer>> calls = IntStream.range(0, CALLS)
                .mapToObj(each -> CompletableFuture.supplyAsync(this::messages, Thread.ofVirtual()::start))
                .toList();

        assertThat(calls).allSatisfy(call -> assertThat(call.join()).isZero());
        narrow.shutdownNow();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void replicaThatEndsItsConnectionsGetsCallsOverNewOnes(boolean readsTheLastCall) {
        Backend backend = fixture.backend(connection -> new FarewellServer(connection, readsTheLastCall).serve());
        fixture.route(backend.port());

        for (int call = 0; call < 3; call++) {
            assertThat(messages()).as("call %d", call).isZero();
        }

        assertThat(backend.connections.get()).isGreaterThan(2);
    }

    @Test
    void replicaWithoutHttp2IsNamedAsTheCause() {
        fixture.route(fixture.backend(connection -> {
                    connection.readHead();
                    connection.write("HTTP/1.1 400 Bad Request\r\nContent-Length: 0\r\n\r\n");
                })
                .port());

        assertThat(refusal().getDescription()).contains("SM-INGRESS-106", "HTTP/2, which gRPC needs");
    }

    /** How many come back of one call; fails with the call. */
    private int messages() {
        int count = 0;
        for (Iterator<String> answers =
                        ClientCalls.blockingServerStreamingCall(channel, REPEAT, CallOptions.DEFAULT, "hello");
                answers.hasNext();
                count++) {
            answers.next();
        }
        return count;
    }

    private static void awaitUninterruptibly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Status refusal() {
        try {
            return Status.OK.withDescription(ClientCalls.blockingUnaryCall(channel, REFUSE, CallOptions.DEFAULT, "x"));
        } catch (StatusRuntimeException e) {
            return e.getStatus();
        }
    }

    private static void repeat(String request, StreamObserver<String> observer) {
        for (int i = 0; i < MESSAGES; i++) {
            observer.onNext(request);
        }
        observer.onCompleted();
    }

    /** Text as its bytes: the router does not look into messages. */
    private static final class Text implements MethodDescriptor.Marshaller<String> {
        @Override
        public InputStream stream(String value) {
            return new ByteArrayInputStream(value.getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public String parse(InputStream stream) {
            try {
                return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
