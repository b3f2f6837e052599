// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.application.ImageVolumes;
import net.statemesh.node.cri.ImageView;
import net.statemesh.node.cri.wire.Image;
import net.statemesh.node.cri.wire.ImageSpec;
import net.statemesh.node.cri.wire.ImageStatusRequest;
import net.statemesh.node.cri.wire.ImageStatusResponse;
import net.statemesh.node.cri.wire.PodSandboxConfig;
import net.statemesh.node.cri.wire.PullImageRequest;
import net.statemesh.node.cri.wire.PullImageResponse;
import org.junit.jupiter.api.Test;

class KubeletReplicasTest {
    private final KubeletReplicas replicas = new KubeletReplicas(
            id -> Optional.of(new ImageView(id, List.of(), List.of(), 1, "", false, List.of("/rows"))), _ -> {
                throw new AssertionError("no pod has an unpinned image");
            });

    @Test
    void cachedImageIsRefusedUnlessItsVolumeIsCovered() throws IOException {
        ImageStatusResponse cached = ImageStatusResponse.newBuilder()
                .setImage(Image.newBuilder().setId("id"))
                .build();

        assertThat(replicas.checked(covering("/rows"), cached)).isEqualTo(cached);
        assertThat(replicas.checked(ImageStatusRequest.getDefaultInstance(), cached))
                .isEqualTo(cached);
        assertThatThrownBy(() -> replicas.checked(covering(""), cached)).hasMessageContaining("VOLUME /rows");
    }

    @Test
    void pulledImageIsRefusedToo() {
        PullImageRequest request = PullImageRequest.newBuilder()
                .setSandboxConfig(PodSandboxConfig.newBuilder().putAnnotations(ImageVolumes.COVERED, "/other"))
                .build();

        assertThatThrownBy(() -> replicas.checked(request, PullImageResponse.getDefaultInstance()))
                .hasMessageContaining("VOLUME /rows");
    }

    /** Encodes a real map, and gives it the tag of ImageSpec's annotations: field 2, with a length. */
    private static ImageStatusRequest covering(String paths) throws IOException {
        byte[] map = PodSandboxConfig.newBuilder()
                .putAnnotations(ImageVolumes.COVERED, paths)
                .build()
                .toByteArray();
        map[0] = (2 << 3) | 2;
        return ImageStatusRequest.newBuilder()
                .setImage(ImageSpec.parseFrom(map))
                .build();
    }
}
