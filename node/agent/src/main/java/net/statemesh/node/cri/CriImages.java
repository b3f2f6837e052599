// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.cri;

import static net.statemesh.node.cri.CriCalls.HEAVY;
import static net.statemesh.node.cri.CriCalls.LIGHT;
import static net.statemesh.node.cri.CriCalls.PULL;
import static net.statemesh.node.cri.CriCalls.call;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.machine.Json;
import net.statemesh.node.cri.wire.AuthConfig;
import net.statemesh.node.cri.wire.ImageFsInfoRequest;
import net.statemesh.node.cri.wire.ImageServiceGrpc;
import net.statemesh.node.cri.wire.ImageServiceGrpc.ImageServiceBlockingStub;
import net.statemesh.node.cri.wire.ImageSpec;
import net.statemesh.node.cri.wire.ImageStatusRequest;
import net.statemesh.node.cri.wire.ImageStatusResponse;
import net.statemesh.node.cri.wire.ListImagesRequest;
import net.statemesh.node.cri.wire.PodSandboxConfig;
import net.statemesh.node.cri.wire.PullImageRequest;
import net.statemesh.node.cri.wire.RemoveImageRequest;
import org.jspecify.annotations.Nullable;

/** The image service of CRI v1. */
final class CriImages {
    private final ImageServiceBlockingStub images;

    CriImages(CriChannel channel) {
        this.images = ImageServiceGrpc.newBlockingStub(channel.channel());
    }

    Optional<ImageView> image(String reference) {
        ImageStatusRequest request = ImageStatusRequest.newBuilder()
                .setImage(spec(reference))
                .setVerbose(true)
                .build();
        ImageStatusResponse answer = call("image status", images, LIGHT, s -> s.imageStatus(request));
        if (!answer.hasImage()) {
            return Optional.empty();
        }
        JsonNode config =
                Json.treeOrMissing(answer.getInfoOrDefault("info", "{}")).at("/imageSpec/config");
        String user = config.path("User").asText("");
        ImageView image = user.isEmpty() ? CriViews.image(answer.getImage()) : CriViews.image(answer.getImage(), user);
        return Optional.of(image.withVolumes(
                config.path("Volumes").propertyStream().map(Map.Entry::getKey).toList()));
    }

    String pull(String reference, @Nullable AuthConfig credentials, PodSandboxConfig sandbox) {
        PullImageRequest.Builder request =
                PullImageRequest.newBuilder().setImage(spec(reference)).setSandboxConfig(sandbox);
        if (credentials != null) {
            request.setAuth(credentials);
        }
        return call("pull " + reference, images, PULL, s -> s.pullImage(request.build()))
                .getImageRef();
    }

    List<ImageView> all() {
        return call("list images", images, LIGHT, s -> s.listImages(ListImagesRequest.getDefaultInstance()))
                .getImagesList()
                .stream()
                .map(CriViews::image)
                .toList();
    }

    void remove(String imageId) {
        RemoveImageRequest request =
                RemoveImageRequest.newBuilder().setImage(spec(imageId)).build();
        call("remove an image", images, HEAVY, s -> s.removeImage(request));
    }

    List<String> fileSystems() {
        return call("image file systems", images, LIGHT, s -> s.imageFsInfo(ImageFsInfoRequest.getDefaultInstance()))
                .getImageFilesystemsList()
                .stream()
                .map(usage -> usage.getFsId().getMountpoint())
                .toList();
    }

    private static ImageSpec spec(String reference) {
        return ImageSpec.newBuilder().setImage(reference).build();
    }
}
