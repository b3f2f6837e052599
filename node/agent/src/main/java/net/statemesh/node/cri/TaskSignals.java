// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.cri;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Set;

/**
 * Sends a signal to a container through containerd's task service, because CRI can only send the signal that the image
 * names. The two calls need two fields between them, so their requests are built by field number.
 */
final class TaskSignals {
    private static final String SERVICE = "containerd.services.tasks.v1.Tasks";
    private static final int CONTAINER_ID_FIELD = 1;
    private static final int SIGNAL_FIELD = 3;

    private final Channel channel;

    TaskSignals(CriChannel cri) {
        channel = cri.inCriNamespace();
    }

    /**
     * Returns when the container has exited or {@code grace} has passed. A container that has already exited is not an
     * error.
     */
    void signalAndWait(String containerId, int signal, Duration grace) {
        UnknownFieldSet task = UnknownFieldSet.newBuilder()
                .addField(
                        CONTAINER_ID_FIELD,
                        UnknownFieldSet.Field.newBuilder()
                                .addLengthDelimited(ByteString.copyFromUtf8(containerId))
                                .build())
                .build();
        try {
            call("Kill", task.toBuilder().mergeVarintField(SIGNAL_FIELD, signal).build(), CriCalls.LIGHT);
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.NOT_FOUND) {
                return;
            }
            throw CriCalls.failure("signal the container", CriCalls.LIGHT, e);
        }
        try {
            call("Wait", task, grace);
        } catch (StatusRuntimeException e) {
            if (!Set.of(Status.Code.NOT_FOUND, Status.Code.DEADLINE_EXCEEDED)
                    .contains(e.getStatus().getCode())) {
                throw CriCalls.failure("wait for the container", grace, e);
            }
        }
    }

    private void call(String method, UnknownFieldSet request, Duration deadline) {
        CriCalls.callByNumber(channel, SERVICE, method, request, deadline);
    }
}
