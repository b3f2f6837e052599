// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import org.junit.jupiter.api.Test;

class RegistryCredentialsTest {
    private static final URI REGISTRY = URI.create("https://10.64.0.1:5000/v2/");

    @Test
    void apiTokenGoesOnlyToTheZonesTokenServiceOnTheRegistrysHost() {
        assertThat(challenge("https://10.64.0.1:10280/token", Registry.ZONE_SERVICE)
                        .isOfZone(REGISTRY))
                .isTrue();
        assertThat(challenge("https://10.64.0.1:10280/token", "other").isOfZone(REGISTRY))
                .isFalse();
        assertThat(challenge("http://10.64.0.1:10280/token", Registry.ZONE_SERVICE)
                        .isOfZone(REGISTRY))
                .isFalse();
        assertThat(challenge("https://auth.example/token", Registry.ZONE_SERVICE)
                        .isOfZone(REGISTRY))
                .isFalse();
    }

    @Test
    void failedPushDoesNotBlameTheDockerfile() {
        StateMeshException denied = push("Error: writing blob: requested access to the resource is denied");
        StateMeshException down = push("Error: pinging container registry: connection refused");

        assertThat(denied.code()).isEqualTo(ImageErrors.REGISTRY_DENIED);
        assertThat(down.code()).isEqualTo(ImageErrors.REGISTRY_UNREACHABLE);
        assertThat(denied.next() + " " + down.next()).doesNotContain("Dockerfile");
    }

    private static BearerChallenge challenge(String realm, String service) {
        return new BearerChallenge(URI.create(realm), service, "");
    }

    private static StateMeshException push(String lastLine) {
        return Buildah.pushFailed("10.64.0.1:5000", "shop/web", new Buildah.Run("exit code 125", List.of(lastLine)));
    }
}
