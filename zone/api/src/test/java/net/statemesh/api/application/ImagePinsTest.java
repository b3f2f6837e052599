// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import net.statemesh.machine.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImagePinsTest {
    private static final String DIGEST = "sha256:" + "a".repeat(64);

    @ParameterizedTest
    @CsvSource({
        "nginx, docker.io/library/nginx@, nginx",
        "team/shop:1, docker.io/team/shop@, team/shop",
        "registry.example:5000/shop:1, registry.example:5000/shop@, registry.example:5000/shop",
        "nginx:1, other.example/nginx@,",
        "nginx:1, '',",
        "localhost/shop:1, localhost/shop@,"
    })
    void onlyADigestOfTheTagsOwnRepositoryIsAPin(String image, String reportedPrefix, String pinned) {
        assertThat(ImagePins.reported(image, reportedPrefix + DIGEST))
                .isEqualTo(Optional.ofNullable(pinned).map(name -> name + "@" + DIGEST));
    }

    @Test
    void objectsOfEarlierReleasesHaveNoPinsAndWritableVolumes() throws Exception {
        String volume = "{\"name\":\"data\",\"path\":\"/data\"}";

        assertThat(Json.standard()
                        .readValue("{\"state\":\"Serving\"}", ReleaseStatus.class)
                        .images())
                .isEmpty();
        assertThat(Json.text(Json.standard().readValue(volume, Mounts.Volume.class)))
                .isEqualTo(volume);
    }
}
