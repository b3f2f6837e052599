// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.application;

import java.util.List;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.client.SelfReviews;
import org.jspecify.annotations.Nullable;

/** The releases of one application, newest first. */
public record Releases(ApplicationView application, List<ReleaseView> all) {
    public static Releases of(Applications applications, ApplicationView application) {
        return new Releases(
                application,
                ReleaseView.all(
                        new SelfReviews(applications.api()).releases(applications.project(), application.id())));
    }

    /** Finds the release with this number or, for null, the newest one that served, other than the current one. */
    public ReleaseView rollbackTarget(@Nullable Long to) {
        long current = application.object().at("/status/release/number").asLong();
        Optional<ReleaseView> found = to == null
                ? all.stream()
                        .filter(release -> release.served() && release.number() != current)
                        .findFirst()
                : all.stream().filter(release -> release.number() == to).findFirst();
        return found.orElseThrow(() -> new StateMeshException(
                RolloutErrors.NO_RELEASE,
                to == null
                        ? "'" + application.name() + "' has no earlier release that served."
                        : "'" + application.name() + "' has no release " + to + ".",
                all.stream()
                        .map(release -> "release " + release.number() + "  " + release.state() + "  " + release.image())
                        .toList(),
                List.of("statemesh apps releases " + application.name())));
    }
}
