// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.build.zone;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.build.BuildErrors;
import net.statemesh.cli.build.ZoneRegistry;
import net.statemesh.cli.build.protocol.BuilderPod;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.operation.DeployListener;

/** Asks the zone for the builder's image, which its master packs on first use. */
final class BuilderImage {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final Duration PAUSE = Duration.ofMillis(250);

    private BuilderImage() {}

    static String await(ZoneRegistry registry, DeployListener listener) {

        Instant deadline = Instant.now().plus(TIMEOUT);
        try (ApiClient images = registry.openService()) {
            for (boolean isFirst = true; Instant.now().isBefore(deadline); isFirst = false) {
                String image = images.get("/service-images/" + BuilderPod.IMAGE)
                        .path("image")
                        .asText();
                if (!image.isEmpty()) {
                    return image;
                }
                if (isFirst) {
                    listener.progress("  the zone is preparing its builder");
                }
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        } catch (StateMeshException e) {
            throw unavailable(Stream.concat(Stream.of(e.sentence()), e.evidence().stream())
                    .toList());
        }
        throw unavailable(List.of("the builder's image is not ready after " + TIMEOUT.toMinutes() + " minutes"));
    }

    private static StateMeshException unavailable(List<String> evidence) {
        return new StateMeshException(
                BuildErrors.UNAVAILABLE,
                "This zone cannot build source code.",
                evidence,
                List.of("build on a Linux machine with buildah", "--image REF of an image built elsewhere"));
    }
}
