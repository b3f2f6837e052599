// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.registry;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReleasedImagesTest {
    private final ReleasedImages released = new ReleasedImages();

    @Test
    void imageOfATerminatingPodIsCollectedInALaterPass() {
        released.add(List.of("shop/web", "shop/db"), Instant.EPOCH);

        Set<String> first = released.unneeded(Set.of("shop/web"));
        released.collected(first, Instant.EPOCH);

        assertThat(first).containsExactly("shop/db");
        assertThat(released.unneeded(Set.of())).containsExactly("shop/web");
    }

    @Test
    void imageThatStaysInUseIsNotRetriedForever() {
        released.add(List.of("shop/web"), Instant.EPOCH);

        released.collected(
                Set.of(), Instant.EPOCH.plus(ReleasedImages.RETRY_LIMIT).plusSeconds(1));

        assertThat(released.isEmpty()).isTrue();
    }
}
