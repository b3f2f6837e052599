// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OperatorSettingsTest {
    private static final String DIGEST = "sha256:" + "ab".repeat(32);

    private static PodBuilder pod(String image) {
        return new PodBuilder()
                .withNewMetadata()
                .withNamespace("team")
                .endMetadata()
                .withNewSpec()
                .addNewInitContainer()
                .withImage(image)
                .endInitContainer()
                .endSpec();
    }

    private static boolean refuses(String key, String value, PodBuilder pod) {
        return new OperatorSettings(Map.of(key, value))
                .refusal(PodTraits.of(pod.build()))
                .isPresent();
    }

    @ParameterizedTest
    @CsvSource({
        "miner, index.docker.io/library/miner:2, true",
        "docker.io/miner:latest, miner, true",
        "miner:1, miner:2, false",
        "miner, miners, false",
        "team, shop, false",
        "r.example:5000/a/b, R.example:5000/a/b:1@DIGEST, true",
        "r.example/a/b, a/b, false",
        "DIGEST, other@DIGEST, true",
        "miner@DIGEST, miner:2, false"
    })
    void imagesMatchInEverySpelling(String refused, String image, boolean matches) {
        assertThat(refuses("refuse-images", refused.replace("DIGEST", DIGEST), pod(image.replace("DIGEST", DIGEST))))
                .isEqualTo(matches);
    }

    @Test
    void sandboxSatisfiesTheWeakerRequirement() {
        PodBuilder mapped = pod("a").editSpec().withHostUsers(false).endSpec();
        PodBuilder sandboxed = pod("a").editSpec()
                .withRuntimeClassName(Isolation.RUNTIME_CLASS)
                .endSpec();
        assertThat(Stream.of(pod("a"), mapped, sandboxed)
                        .map(pod -> refuses("require-isolation", "user-namespace", pod)))
                .containsExactly(true, false, false);
        assertThat(Stream.of(pod("a"), mapped, sandboxed).map(pod -> refuses("require-isolation", "sandbox", pod)))
                .containsExactly(true, true, false);
    }

    @ParameterizedTest
    @CsvSource({
        "egress, vpn",
        "require-isolation, yes",
        "bandwidth, 100m",
        "bandwidth, 100",
        "disk, -1Gi",
        "monthly-traffic, 1e99",
        "refuse-projects, Team",
        "refuse-images, miner*",
        "refuse-images, sha256:ab",
        "refuse-images, https://a.example/b"
    })
    void invalidValueIsNamed(String key, String value) {
        assertThatThrownBy(() -> new OperatorSettings(Map.of(key, value)))
                .hasMessageContaining("--" + key + " '" + value + "'");
    }

    @Test
    void amountsStayOnTheNode() {
        OperatorSettings settings = new OperatorSettings(
                Map.of("bandwidth", "1.5G", "disk", "2Gi", "monthly-traffic", "2T", "egress", "zone"));
        assertThat(settings.bandwidthBitsPerSecond()).hasValue(1_500_000_000);
        assertThat(settings.published()).isEqualTo("{\"egress\":\"zone\"}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{", "[]", "{\"egress\":{}}", "{\"egress\":\"vpn\"}"})
    void damagedSettingsFailClosed(String text, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("settings.json"), "{\"operator\":" + text + "}");
        assertThatThrownBy(() -> OperatorSettings.read(file)).hasMessageContaining("is damaged");
        assertThat(OperatorSettings.of(new LeaseBuilder()
                                .withNewMetadata()
                                .addToAnnotations(OperatorSettings.ANNOTATION, text)
                                .endMetadata()
                                .build())
                        .closure())
                .isPresent();
    }
}
