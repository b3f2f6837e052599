// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.image;

import io.grpc.Status;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import net.statemesh.node.cri.ImageLayers;
import net.statemesh.node.cri.wire.ImageServiceGrpc;
import net.statemesh.node.cri.wire.ImageSpec;
import net.statemesh.node.cri.wire.PullImageRequest;
import net.statemesh.node.cri.wire.PullImageResponse;

/** Repeats a pull in an empty containerd, where it succeeds only if the registry has the content. */
record ScratchPull(ScratchRuntime.Factory runtimes, ImageLayers cache, PullWatcher watcher) {
    private static final long TIMEOUT_MINUTES = 60;

    /** Allows for the packed and the unpacked form of each layer. */
    private static final int DISK_FACTOR = 3;

    private static final long SPARE_BYTES = 256L << 20;

    /** Throws unless the registry serves this image. Its lowest layers, which are {@code verified}, are not downloaded. */
    void require(PullImageRequest request, CachedImage image, List<String> verified)
            throws IOException, InterruptedException {
        long limitBytes = SPARE_BYTES
                + DISK_FACTOR
                        * image.layers().stream()
                                .skip(verified.size())
                                .mapToLong(layer -> cache.measure(layer).bytes())
                                .sum();
        try (ScratchRuntime scratch = runtimes.start()) {
            ImageLayers snapshots = new ImageLayers(scratch.channel());
            snapshots.createEmpty(verified);
            String served = pull(scratch, request, limitBytes);
            if (!served.equals(image.id()) || !image.isUnpackedIn(snapshots.parents())) {
                throw new IOException(
                        "the registry first named the image " + image.id() + ", and then served other content");
            }
        }
    }

    /** Omits the pod's runtime handler, which only the node's containerd knows. */
    private String pull(ScratchRuntime scratch, PullImageRequest request, long limitBytes)
            throws IOException, InterruptedException {
        Future<PullImageResponse> pull = ImageServiceGrpc.newFutureStub(
                        scratch.channel().channel())
                .withDeadlineAfter(TIMEOUT_MINUTES, TimeUnit.MINUTES)
                .pullImage(request.toBuilder()
                        .clearSandboxConfig()
                        .setImage(ImageSpec.newBuilder()
                                .setImage(request.getImage().getImage()))
                        .build());
        PullWatcher.Check size = () -> {
            if (scratch.usedBytes() > limitBytes) {
                throw new IOException(
                        "the registry served more than the " + limitBytes + " bytes that the image can need");
            }
        };
        try {
            return watcher.await(pull, size).getImageRef();
        } catch (ExecutionException e) {
            throw new IOException(
                    "its repository must serve every part of it, even if the node has cached that part: "
                            + Status.fromThrowable(e).getDescription(),
                    e);
        }
    }
}
