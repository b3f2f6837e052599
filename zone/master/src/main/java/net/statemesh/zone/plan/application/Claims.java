// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.statemesh.api.Condition;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.Reason;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.bucket.ObjectServerNames;
import net.statemesh.api.files.FileSystem;
import net.statemesh.api.files.FileSystemNames;
import net.statemesh.api.project.ProjectQuota;
import net.statemesh.api.route.RouteClaim;
import net.statemesh.api.validation.EntrypointClaims;
import net.statemesh.api.validation.HostOwners;
import net.statemesh.api.validation.Violation;
import org.jspecify.annotations.Nullable;

/**
 * Decides between applications that compete for a host, a path or a project's application quota. For a host or the
 * quota, the current holder wins, and otherwise the oldest, except that a bucket host is reserved for its project. For
 * a path, {@link RouteClaim#served} decides, as in the routers.
 */
public final class Claims implements HostOwners {
    private static final Comparator<Application> BY_AGE = Comparator.comparing(
            application -> Objects.requireNonNullElse(application.getMetadata().getCreationTimestamp(), ""));
    private static final Comparator<Application> OLDEST_FIRST = BY_AGE.thenComparing(
            application -> Objects.requireNonNullElse(application.getMetadata().getUid(), ""));
    /** The order that routers use among routes of equal {@link net.statemesh.api.route.Precedence}. */
    private static final Comparator<Application> OLDEST_ROUTE_FIRST =
            BY_AGE.thenComparing(application -> application.getMetadata().getName());

    private final Application asking;
    private final Collection<Application> all;

    /**
     * Creates the claims of {@code asking}.
     *
     * @param all must include all its competitors
     */
    public Claims(Application asking, Collection<Application> all) {
        this.asking = asking;
        this.all = all;
    }

    @Override
    public Optional<String> otherProjectWith(String host) {
        List<Application> others = all.stream()
                .filter(other -> !ObjectServerNames.isReservedAgainst(project(other), host))
                .filter(other -> !project(other).equals(project(asking)))
                .filter(other -> other.getMetadata().getDeletionTimestamp() == null)
                .toList();
        return others.stream()
                .filter(other -> holds(other, host) || wants(other, host))
                .filter(other -> comesFirst(other, candidate -> holds(candidate, host)))
                .findFirst()
                .map(Claims::project);
    }

    @Override
    public boolean isReserved(String host) {
        return ObjectServerNames.isReservedAgainst(project(asking), host);
    }

    /**
     * Routers serve only applications that hold the host, so those compete as routers decide. An application that does
     * not hold it yet also yields to every older one, so that its first deploy takes no path from them.
     */
    @Override
    public Optional<String> otherApplicationAt(Entrypoint entrypoint) {
        String host = entrypoint.host();
        if (host == null) {
            return Optional.empty();
        }
        record Route(Application of, RouteClaim claim) {}
        Route own = new Route(asking, EntrypointClaims.of(entrypoint));
        boolean isNew = !holds(asking, host);
        Stream<Route> others = all.stream()
                .filter(other ->
                        project(other).equals(project(asking)) && OLDEST_ROUTE_FIRST.compare(other, asking) != 0)
                .filter(other -> other.getMetadata().getDeletionTimestamp() == null && other.getSpec() != null)
                .filter(other -> holds(other, host) || (isNew && isOlder(other)))
                .flatMap(other -> other.getSpec().entrypoints().stream()
                        .filter(each -> host.equals(each.host()))
                        .map(each -> new Route(other, EntrypointClaims.of(each))));
        List<Route> contest = Stream.concat(others, Stream.of(own))
                .sorted(Comparator.comparing(Route::of, OLDEST_ROUTE_FIRST))
                .toList();
        Stream<Route> winners = RouteClaim.served(contest, Route::claim).stream();
        Stream<Route> older = contest.stream().filter(route -> isNew && isOlder(route.of()));
        return Stream.concat(winners, older)
                .filter(route -> !route.equals(own) && route.claim().conflictsWith(own.claim()))
                .findFirst()
                .map(route -> route.of().getMetadata().getName());
    }

    private boolean isOlder(Application other) {
        return OLDEST_ROUTE_FIRST.compare(other, asking) < 0;
    }

    /** Returns a violation if the application quota of a project without file systems is used up. */
    public Optional<Violation> outsideQuota(@Nullable ProjectQuota quota) {
        return outsideQuota(quota, List.of());
    }

    /**
     * Returns a violation if the project's application quota is used up. The service of a deleted file system comes
     * last, so that it displaces no application while it is being removed.
     */
    public Optional<Violation> outsideQuota(@Nullable ProjectQuota quota, Collection<FileSystem> fileSystems) {
        if (quota == null || quota.applications() == null || !countsAgainstQuota(asking, fileSystems)) {
            return Optional.empty();
        }
        long before = all.stream()
                .filter(other -> project(other).equals(project(asking)))
                .filter(other -> countsAgainstQuota(other, fileSystems))
                .filter(other -> posesAsService(other) == posesAsService(asking)
                        ? comesFirst(other, Claims::isAccepted)
                        : posesAsService(asking))
                .count();
        return before < quota.applications()
                ? Optional.empty()
                : Optional.of(new Violation(
                        "metadata.namespace",
                        project(asking),
                        "a project with free quota; the quota of this one is " + quota.applications() + " applications",
                        Reason.QUOTA_EXCEEDED));
    }

    /** Whether an application counts in a project without file systems. */
    public static boolean countsAgainstQuota(Application application) {
        return countsAgainstQuota(application, List.of());
    }

    /**
     * The services that the zone runs for buckets and file systems do not count. Their pods and volumes do. A user can
     * write the same label or owner reference, so an application is exempt only if it also has the service's reserved
     * name, in which case the master takes it over.
     *
     * @param fileSystems those of the application's project
     */
    public static boolean countsAgainstQuota(Application application, Collection<FileSystem> fileSystems) {
        ObjectMeta own = application.getMetadata();
        boolean isServer =
                own.getName().equals(ObjectServerNames.NAME) && own.getLabels().containsKey(ObjectServerNames.LABEL);
        return !isServer
                && fileSystems.stream()
                        .noneMatch(fileSystem -> own.getName()
                                        .equals(FileSystemNames.service(
                                                fileSystem.getMetadata().getName()))
                                && application.hasOwnerReferenceFor(fileSystem));
    }

    private static boolean posesAsService(Application application) {
        return application.getMetadata().getOwnerReferences().stream()
                .anyMatch(owner -> HasMetadata.getKind(FileSystem.class).equals(owner.getKind()));
    }

    private boolean comesFirst(Application other, Predicate<Application> holder) {
        if (holder.test(other) != holder.test(asking)) {
            return holder.test(other);
        }
        return OLDEST_FIRST.compare(other, asking) < 0;
    }

    private static boolean isAccepted(Application application) {
        return application
                .state()
                .condition(ConditionTypes.ACCEPTED)
                .filter(Condition::holds)
                .isPresent();
    }

    private static boolean holds(Application application, String host) {
        return application.state().hosts().contains(host);
    }

    private static boolean wants(Application application, String host) {
        return application.getSpec() != null
                && application.getSpec().entrypoints().stream()
                        .map(Entrypoint::host)
                        .anyMatch(host::equals);
    }

    private static String project(Application application) {
        return application.getMetadata().getNamespace();
    }
}
