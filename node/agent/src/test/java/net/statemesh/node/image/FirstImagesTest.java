// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import net.statemesh.api.Annotations;
import net.statemesh.node.cri.ContainerView;
import org.junit.jupiter.api.Test;

class FirstImagesTest {
    private static final String DIGEST = "@sha256:" + "1".repeat(64);
    private static final Map<String, String> POD =
            Map.of(Annotations.UNPINNED, "{\"db\":\"postgres\",\"old\":\"postgres:9\"}");

    private final List<ContainerView> crashed = List.of(new ContainerView(
            "id",
            "sandbox",
            "db",
            0,
            ContainerView.State.EXITED,
            Instant.EPOCH,
            Instant.EPOCH,
            Instant.EPOCH,
            1,
            "",
            "",
            "postgres",
            "docker.io/library/postgres" + DIGEST,
            Map.of()));

    @Test
    void containerRestartsWithTheContentThatItRan() {
        assertThat(FirstImages.of("postgres:latest", POD, () -> crashed)).isEqualTo("postgres" + DIGEST);
    }

    @Test
    void otherContainersAndPlainPodsFollowTheirTags() {
        assertThat(FirstImages.of("postgres:9", POD, () -> crashed)).isEqualTo("postgres:9");
        assertThat(FirstImages.of("postgres", Map.of(), () -> crashed)).isEqualTo("postgres");
    }
}
