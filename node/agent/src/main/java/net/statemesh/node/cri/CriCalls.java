// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.cri;

import com.google.protobuf.Empty;
import com.google.protobuf.UnknownFieldSet;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.AbstractStub;
import io.grpc.stub.ClientCalls;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.node.NodeErrors;

/** Applies deadlines to CRI calls and converts their failures. */
final class CriCalls {
    /** For calls that only read or set state. */
    static final Duration LIGHT = Duration.ofSeconds(15);
    /** For calls that start processes or set up networks. */
    static final Duration HEAVY = Duration.ofMinutes(2);
    /** Long enough to pull an image over a slow connection. */
    static final Duration PULL = Duration.ofMinutes(15);

    private CriCalls() {}

    static <S extends AbstractStub<S>, T> T call(String what, S stub, Duration deadline, Function<S, T> call) {
        try {
            return call.apply(stub.withDeadlineAfter(deadline.toMillis(), TimeUnit.MILLISECONDS));
        } catch (StatusRuntimeException e) {
            throw failure(what, deadline, e);
        }
    }

    /** Calls a method without a stub, whose request was built by field number. */
    static void callByNumber(
            Channel channel, String service, String method, UnknownFieldSet request, Duration deadline) {
        MethodDescriptor.Marshaller<Empty> marshaller = ProtoUtils.marshaller(Empty.getDefaultInstance());
        ClientCalls.blockingUnaryCall(
                channel,
                MethodDescriptor.newBuilder(marshaller, marshaller)
                        .setType(MethodDescriptor.MethodType.UNARY)
                        .setFullMethodName(MethodDescriptor.generateFullMethodName(service, method))
                        .build(),
                CallOptions.DEFAULT.withDeadlineAfter(deadline.toMillis(), TimeUnit.MILLISECONDS),
                Empty.newBuilder().setUnknownFields(request).build());
    }

    static boolean isNotFound(StateMeshException failure) {
        return failure.getCause() instanceof StatusRuntimeException status
                && status.getStatus().getCode() == Status.Code.NOT_FOUND;
    }

    static StateMeshException failure(String what, Duration deadline, StatusRuntimeException cause) {
        Status status = cause.getStatus();
        String words = String.valueOf(status.getDescription());
        if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
            return new StateMeshException(
                    NodeErrors.RUNTIME_TIMEOUT,
                    "containerd did not finish '" + what + "' within " + deadline.toSeconds() + " s.",
                    List.of(words),
                    List.of("look at the log of this node's containerd"),
                    cause);
        }
        return new StateMeshException(
                NodeErrors.RUNTIME, what + ": " + words, List.of(status.getCode() + ": " + words), List.of(), cause);
    }
}
