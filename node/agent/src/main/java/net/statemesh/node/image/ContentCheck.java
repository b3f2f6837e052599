// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.image;

import java.io.IOException;
import java.util.List;
import net.statemesh.node.cri.CriChannel;
import net.statemesh.node.cri.ImageLayers;
import net.statemesh.node.cri.wire.AuthConfig;
import net.statemesh.node.cri.wire.ImageServiceGrpc;
import net.statemesh.node.cri.wire.ImageSpec;
import net.statemesh.node.cri.wire.PullImageRequest;
import org.jspecify.annotations.Nullable;

/** Tells a registry that has a cached image from one that only knows its digest. containerd accepts both. */
@FunctionalInterface
public interface ContentCheck {
    /** Throws unless the registry of {@code reference} serves every part of the cached image {@code id}. */
    void require(String reference, @Nullable AuthConfig credentials, String id)
            throws IOException, InterruptedException;

    /** Repeats the pull in an empty containerd. */
    static ContentCheck inScratch(CriChannel containerd, ScratchRuntime.Factory runtimes, DiskHeadroom.Source disk) {
        ScratchPull scratch = new ScratchPull(runtimes, new ImageLayers(containerd), new PullWatcher(disk));
        return (reference, credentials, id) -> {
            PullImageRequest.Builder request = PullImageRequest.newBuilder()
                    .setImage(ImageSpec.newBuilder().setImage(reference));
            if (credentials != null) {
                request.setAuth(credentials);
            }
            CachedImage image = CachedImage.read(ImageServiceGrpc.newBlockingStub(containerd.channel()), id);
            scratch.require(request.build(), image, List.of());
        };
    }
}
