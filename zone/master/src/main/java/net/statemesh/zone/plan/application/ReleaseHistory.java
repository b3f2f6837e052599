// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.CurrentRelease;
import net.statemesh.api.application.Release;
import net.statemesh.api.application.ReleaseFailure;
import net.statemesh.api.application.ReleaseSpec;
import net.statemesh.api.application.ReleaseState;
import net.statemesh.api.application.ReleaseStatus;
import net.statemesh.api.application.RollbackSpec;
import net.statemesh.api.application.SecretVariables;
import org.jspecify.annotations.Nullable;

/**
 * The stored releases (numbered specs) of one application, oldest first. A release has served once its {@code servedAt}
 * is set.
 */
final class ReleaseHistory {
    /** Older releases are deleted, except the current one and its rollback target. */
    static final int MAX_KEPT = 20;

    private final List<Release> releases;

    ReleaseHistory(List<Release> releases) {
        this.releases = releases.stream()
                .sorted(Comparator.comparing(release -> release.getSpec().number()))
                .toList();
    }

    /** Normalizes the operational fields, whose changes do not create a release. */
    static ApplicationSpec content(ApplicationSpec spec) {
        return spec.toBuilder()
                .replicas(1)
                .stopped(false)
                .autoscaling(null)
                .canaryPercent(null)
                .build();
    }

    static ReleaseStatus status(Release release) {
        return Objects.requireNonNullElseGet(
                release.getStatus(),
                () -> ReleaseStatus.startedAt(release.getMetadata().getCreationTimestamp()));
    }

    static boolean served(Release release) {
        return status(release).servedAt() != null;
    }

    List<Release> all() {
        return releases;
    }

    Optional<Release> newest() {
        return releases.isEmpty() ? Optional.empty() : Optional.of(releases.getLast());
    }

    Optional<Release> numbered(@Nullable Long number) {
        return releases.stream()
                .filter(release -> release.getSpec().number().equals(number))
                .findFirst();
    }

    /**
     * Returns the release of a spec, or empty for a new spec. It allows for a status that does not show a rollback or a
     * new release yet.
     */
    Optional<Release> of(ApplicationSpec spec, @Nullable CurrentRelease said) {
        Optional<Release> current = said == null ? Optional.empty() : numbered(said.number());
        return current.filter(release -> hasContent(release, spec))
                .or(() -> current.map(release -> status(release).failure())
                        .flatMap(failure -> numbered(failure.rolledBackTo()))
                        .filter(release -> hasContent(release, spec)))
                .or(() -> newest().filter(release -> status(release).state() != ReleaseState.ROLLED_BACK)
                        .filter(release -> hasContent(release, spec)));
    }

    /** Returns the release of the application's spec, or empty if it is not stored yet. */
    Optional<Release> current(Application application) {
        return of(application.getSpec(), application.state().release());
    }

    /**
     * Returns the release in force: the last that served, or the current one if the application wants no replicas.
     *
     * @param isHeld whether the current release waits for its release command, and so is not in force yet
     */
    Optional<Release> serving(Application application, boolean isHeld) {
        return current(application)
                .filter(release -> served(release) || (application.wantedReplicas() == 0 && !isHeld))
                .or(() -> releases.reversed().stream()
                        .filter(ReleaseHistory::served)
                        .findFirst());
    }

    long nextNumber(@Nullable CurrentRelease said) {
        long kept = newest().map(release -> release.getSpec().number()).orElse(0L);
        return 1 + Math.max(kept, said == null ? 0 : said.number());
    }

    /** Returns the latest release that served with another revision. */
    Optional<Release> fallback(Release release) {
        return releases.reversed().stream()
                .filter(ReleaseHistory::served)
                .filter(other ->
                        !other.getSpec().number().equals(release.getSpec().number()))
                .filter(other ->
                        !other.getSpec().revision().equals(release.getSpec().revision()))
                .findFirst();
    }

    /**
     * Returns the template with which the master replaces a failed release. If the failed release's pods would stay the
     * same, the earlier storage returns too. A variable gets its earlier value only if its Secret is the last difference
     * left, and therefore the cause.
     */
    static ApplicationSpec restored(Release failed, Release earlier) {
        ApplicationSpec from = failed.getSpec().template();
        ApplicationSpec to = earlier.getSpec().template();
        ApplicationSpec withoutStorage =
                from.toBuilder().volumes(List.of()).shared(List.of()).build();
        return Stream.of(from, withoutStorage)
                .map(kept -> RollbackSpec.of(kept, to))
                .filter(restored -> !Revision.of(restored).equals(Revision.of(from)))
                .findFirst()
                .orElseGet(() ->
                        RollbackSpec.of(withoutStorage.mapContainers(container -> container.withEnv(List.of())), to));
    }

    /** Returns the failure whose rollback created this release, by keeping something that the earlier one lacked. */
    Optional<ReleaseFailure> causeOf(Release release) {
        return numbered(release.getSpec().number() - 1)
                .flatMap(failed -> Optional.ofNullable(status(failed).failure())
                        .filter(failure -> numbered(failure.rolledBackTo())
                                .filter(earlier -> hasContent(release, restored(failed, earlier)))
                                .isPresent()));
    }

    /** Conceals each variable that the current release, or a later one that served, takes from a Secret. */
    List<ReleaseAction> concealments(Release current) {
        List<ApplicationSpec> later = new ArrayList<>(List.of(current.getSpec().template()));
        List<ReleaseAction> actions = new ArrayList<>();
        for (Release release : releases.reversed()) {
            ReleaseSpec spec = release.getSpec();
            if (spec.number().equals(current.getSpec().number())) {
                continue;
            }
            ApplicationSpec template = later.stream().reduce(spec.template(), SecretVariables::concealed);
            if (!template.equals(spec.template())) {
                actions.add(new ReleaseAction.Conceal(
                        release,
                        new ReleaseSpec(
                                spec.application(),
                                spec.number(),
                                spec.generation(),
                                Revision.of(template),
                                spec.changedBy(),
                                template)));
            }
            if (served(release)) {
                later.add(template);
            }
        }
        return actions;
    }

    /** Returns the releases to delete. */
    List<Release> surplus(Release current) {
        List<Long> needed = Stream.concat(Stream.of(current), fallback(current).stream())
                .map(release -> release.getSpec().number())
                .toList();
        return releases.stream()
                .limit(Math.max(0, releases.size() - MAX_KEPT))
                .filter(release -> !needed.contains(release.getSpec().number()))
                .toList();
    }

    private static boolean hasContent(Release release, ApplicationSpec spec) {
        return content(release.getSpec().template()).equals(content(spec));
    }
}
