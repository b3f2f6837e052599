// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.image;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.Status;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import net.statemesh.api.application.ImageVolumes;
import net.statemesh.node.cri.ImageView;
import net.statemesh.node.cri.PodView;
import net.statemesh.node.cri.wire.ImageSpec;
import net.statemesh.node.cri.wire.ImageStatusRequest;
import net.statemesh.node.cri.wire.ImageStatusResponse;
import net.statemesh.node.cri.wire.KeyValue;
import net.statemesh.node.cri.wire.PodSandboxConfig;
import net.statemesh.node.cri.wire.PullImageRequest;
import net.statemesh.node.cri.wire.PullImageResponse;

/** Applies the rules for the images of an application's replica to a kubelet's requests, which carry its annotations. */
record KubeletReplicas(Function<String, Optional<ImageView>> images, Function<String, PodView> pods) {
    /** The field {@code annotations} of CRI's ImageSpec. A map's entries are encoded like {@link KeyValue}. */
    private static final int IMAGE_ANNOTATIONS = 2;

    /** See {@link FirstImages}. */
    PullImageRequest asFirstRun(PullImageRequest request) {
        PodSandboxConfig pod = request.getSandboxConfig();
        String image = FirstImages.of(
                request.getImage().getImage(),
                pod.getAnnotationsMap(),
                () -> pods.apply(pod.getMetadata().getUid()).containers());
        return request.toBuilder()
                .setImage(request.getImage().toBuilder().setImage(image))
                .build();
    }

    PullImageResponse checked(PullImageRequest request, PullImageResponse response) {
        requireVolumes(request.getSandboxConfig().getAnnotationsMap(), response.getImageRef());
        return response;
    }

    /** A kubelet does not pull an image that this response shows as present. */
    ImageStatusResponse checked(ImageStatusRequest request, ImageStatusResponse response)
            throws InvalidProtocolBufferException {
        if (response.hasImage()) {
            requireVolumes(annotations(request.getImage()), response.getImage().getId());
        }
        return response;
    }

    private void requireVolumes(Map<String, String> annotations, String imageId) {
        ImageVolumes.refusal(
                        annotations,
                        () -> images.apply(imageId).map(ImageView::volumes).orElse(List.of()))
                .ifPresent(refusal -> {
                    throw Status.FAILED_PRECONDITION.withDescription(refusal).asRuntimeException();
                });
    }

    private static Map<String, String> annotations(ImageSpec image) throws InvalidProtocolBufferException {
        Map<String, String> annotations = new HashMap<>();
        for (ByteString encoded :
                image.getUnknownFields().getField(IMAGE_ANNOTATIONS).getLengthDelimitedList()) {
            KeyValue entry = KeyValue.parseFrom(encoded);
            annotations.put(entry.getKey(), entry.getValue());
        }
        return annotations;
    }
}
