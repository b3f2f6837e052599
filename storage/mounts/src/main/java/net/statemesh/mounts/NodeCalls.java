// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mounts;

import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.csi.v1.Csi;
import net.statemesh.csi.v1.NodeGrpc;

/** The CSI Node service. No call accesses a mounted file system, because a customer controls how fast it responds. */
final class NodeCalls extends NodeGrpc.NodeImplBase {
    @FunctionalInterface
    interface Call<T> {
        T run() throws IOException, StatusException;
    }

    private final String node;
    private final PodMounts mounts;

    NodeCalls(String node, PodMounts mounts) {
        this.node = node;
        this.mounts = mounts;
    }

    @Override
    public void nodePublishVolume(Csi.PublishRequest request, StreamObserver<Csi.Nothing> response) {
        respond(response, () -> {
            mounts.publish(Publication.of(request));
            return Csi.Nothing.getDefaultInstance();
        });
    }

    @Override
    public void nodeUnpublishVolume(Csi.VolumeAtPath request, StreamObserver<Csi.Nothing> response) {
        respond(response, () -> {
            mounts.unpublish(Publication.path(request.getPath()));
            return Csi.Nothing.getDefaultInstance();
        });
    }

    /** Reports only the condition. StateMesh's agent restarts the containers of a failed mount. */
    @Override
    public void nodeGetVolumeStats(Csi.VolumeAtPath request, StreamObserver<Csi.VolumeStats> response) {
        respond(response, () -> {
            Csi.VolumeStats.Builder stats = Csi.VolumeStats.newBuilder();
            mounts.failure(Publication.path(request.getPath()))
                    .ifPresent(cause ->
                            stats.getVolumeConditionBuilder().setAbnormal(true).setMessage(cause));
            return stats.build();
        });
    }

    /**
     * Each pod has its own mount, so there is nothing to stage. StateMesh's agent calls this regardless of the
     * capabilities.
     */
    @Override
    public void nodeStageVolume(Csi.StageRequest request, StreamObserver<Csi.Nothing> response) {
        respond(response, Csi.Nothing::getDefaultInstance);
    }

    @Override
    public void nodeUnstageVolume(Csi.VolumeAtPath request, StreamObserver<Csi.Nothing> response) {
        respond(response, Csi.Nothing::getDefaultInstance);
    }

    @Override
    public void nodeGetCapabilities(Csi.Nothing request, StreamObserver<Csi.NodeCapabilities> response) {
        respond(response, Csi.NodeCapabilities::getDefaultInstance);
    }

    @Override
    public void nodeGetInfo(Csi.Nothing request, StreamObserver<Csi.NodeInfo> response) {
        respond(response, () -> Csi.NodeInfo.newBuilder().setNodeId(node).build());
    }

    private static <T> void respond(StreamObserver<T> response, Call<T> call) {
        try {
            response.onNext(call.run());
            response.onCompleted();
        } catch (StatusException e) {
            response.onError(e);
        } catch (IOException | UncheckedIOException | StateMeshException e) {
            response.onError(
                    Status.FAILED_PRECONDITION.withDescription(e.getMessage()).asException());
        }
    }
}
