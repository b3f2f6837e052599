// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.pod;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccountTokenProjection;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AccountTokensTest {

    private static final ServiceAccountTokenProjection TEN_MINUTES =
            new ServiceAccountTokenProjection(null, 600L, "token", null);

    private final Pod pod =
            new PodBuilder().withNewMetadata().withUid("a").endMetadata().build();
    private Instant now = Instant.EPOCH;
    private int asked;
    private boolean away;
    private final AccountTokens tokens = new AccountTokens(
            (_, audiences, _) -> {
                asked++;
                if (away) {
                    throw new KubernetesClientException("away");
                }
                return audiences + " at " + now.getEpochSecond();
            },
            () -> now);

    @Test
    void tokenIsReplacedAfterFourFifthsOfItsLife() {
        assertThat(at(0)).contains("[] at 0");
        assertThat(at(479)).contains("[] at 0");
        assertThat(at(480)).contains("[] at 480");
    }

    @Test
    void oldTokenServesWhileTheApiIsAwayWhichIsNotPestered() {
        at(0);
        away = true;
        assertThat(List.of(at(480), at(481), at(482))).containsOnly(Optional.of("[] at 0"));
        assertThat(asked).isEqualTo(2);

        away = false;
        assertThat(at(485)).contains("[] at 485");
    }

    @Test
    void eachAudienceHasItsOwnAndNoneOutlivesThePod() {
        at(0);
        assertThat(tokens.of(pod, new ServiceAccountTokenProjection("vault", 600L, "token", null)))
                .contains("[vault] at 0");

        tokens.keepOnly(Set.of());
        assertThat(at(1)).contains("[] at 1");
    }

    private Optional<String> at(long second) {
        now = Instant.ofEpochSecond(second);
        return tokens.of(pod, TEN_MINUTES);
    }
}
