// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.ingress;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.statemesh.api.Hostnames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationStatus;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.bucket.ObjectServerNames;
import net.statemesh.api.domain.CustomDomain;
import net.statemesh.api.ingress.IngressNames;
import net.statemesh.api.ingress.IngressPath;
import net.statemesh.api.ingress.IngressRules;
import net.statemesh.api.route.Precedence;
import net.statemesh.api.route.RequestMatch;

/**
 * Decides which project owns a host: its current holder, or else the one whose generated name it is, or else the oldest
 * claimant. Claims to another project's bucket host are ignored. If an application and an Ingress both hold it, the
 * application wins, as in the routers.
 *
 * @param ingresses the Ingresses of the zone's class
 * @param domains the custom domains of all projects
 */
public record HostClaims(
        Collection<Application> applications,
        Collection<Ingress> ingresses,
        ZoneSettings zone,
        Collection<CustomDomain> domains) {
    public HostClaims(Collection<Application> applications, Collection<Ingress> ingresses, ZoneSettings zone) {
        this(applications, ingresses, zone, List.of());
    }

    /** The paths of an Ingress, including those on the domains that its project has verified. */
    public IngressRules rulesOf(Ingress ingress) {
        String project = ingress.getMetadata().getNamespace();
        return IngressRules.of(ingress, zone, host -> domainOf(project, host).isPresent());
    }

    private Optional<CustomDomain> domainOf(String project, String host) {
        return domains.stream()
                .filter(domain -> domain.getMetadata().getName().equals(host)
                        && domain.getMetadata().getNamespace().equals(project)
                        && domain.verified())
                .findFirst();
    }

    private enum Strength {
        APPLICATION_HOLDS,
        INGRESS_HOLDS,
        GENERATED,
        ASKS
    }

    private record Claim(HasMetadata by, Strength strength) {}

    /** The order that routers use among objects of one kind. */
    static final Comparator<HasMetadata> OLDEST_FIRST = Comparator.<HasMetadata, String>comparing(
                    object -> Objects.requireNonNullElse(object.getMetadata().getCreationTimestamp(), ""))
            .thenComparing(object -> object.getMetadata().getNamespace())
            .thenComparing(object -> object.getMetadata().getName());

    /** Returns the application or Ingress with the strongest claim, or empty if the host is free. */
    public Optional<HasMetadata> owner(String host) {
        return Stream.concat(
                        applications.stream()
                                .flatMap(each ->
                                        strength(each, host).map(strength -> new Claim(each, strength)).stream()),
                        ingresses.stream()
                                .flatMap(each ->
                                        strength(each, host).map(strength -> new Claim(each, strength)).stream()))
                .filter(claim -> !ObjectServerNames.isReservedAgainst(
                        claim.by().getMetadata().getNamespace(), host))
                .min(Comparator.comparing(Claim::strength).thenComparing(Claim::by, OLDEST_FIRST))
                .map(Claim::by);
    }

    private Optional<Strength> strength(Application application, String host) {
        ApplicationStatus status = application.state();
        if (status.hosts().contains(host)) {
            return Optional.of(Strength.APPLICATION_HOLDS);
        }
        if (isGeneratedName(application, host)) {
            return Optional.of(Strength.GENERATED);
        }
        return entrypoints(application).anyMatch(entrypoint -> host.equals(entrypoint.host()))
                ? Optional.of(Strength.ASKS)
                : Optional.empty();
    }

    private Optional<Strength> strength(Ingress ingress, String host) {
        if (IngressNames.held(ingress).contains(host)) {
            return Optional.of(Strength.INGRESS_HOLDS);
        }
        if (IngressNames.generated(ingress, zone).equals(host)) {
            return Optional.of(Strength.GENERATED);
        }
        boolean asks = IngressNames.wanted(ingress, zone).contains(host)
                && rulesOf(ingress).hosts().contains(host);
        return asks ? Optional.of(Strength.ASKS) : Optional.empty();
    }

    private boolean isGeneratedName(Application application, String host) {
        String name = application.getMetadata().getName();
        String id = application.state().id();
        return id != null && host.startsWith(name) && host.equals(name + "-" + id + "." + Hostnames.suffix(zone));
    }

    private static Stream<Entrypoint> entrypoints(Application application) {
        return application.getSpec() == null ? Stream.empty() : application.getSpec().entrypoints().stream();
    }

    /**
     * Returns an object of the same project that wins this path from the Ingress, if any. Routers decide by
     * {@link Precedence}, then prefer applications, then by age.
     */
    Optional<HasMetadata> before(Ingress ingress, IngressPath path) {
        String project = ingress.getMetadata().getNamespace();
        // A domain also serves the routes of its application's generated host.
        List<String> hosts = Stream.concat(
                        Stream.of(path.host()),
                        domainOf(project, path.host())
                                .map(domain -> domain.getStatus().provenFor())
                                .stream())
                .toList();
        Predicate<HasMetadata> near =
                other -> other.getMetadata().getNamespace().equals(project);
        Stream<Application> applied = applications.stream()
                .filter(near)
                .filter(_ -> path.match().equals(RequestMatch.ANY))
                .filter(application -> entrypoints(application)
                        .filter(each -> hosts.stream().anyMatch(host -> isOn(application, each, host)))
                        .filter(each -> Precedence.of(each.rules(), null).compareTo(path.precedence()) >= 0)
                        .map(Entrypoint::routePath)
                        .anyMatch(each -> path.isAt(each.path(), each.exact())));
        Stream<Ingress> others = ingresses.stream()
                .filter(near)
                .filter(other -> OLDEST_FIRST.compare(other, ingress) != 0
                        && IngressNames.held(other).stream().anyMatch(hosts::contains))
                .filter(other -> rulesOf(other).paths().stream()
                        .filter(each ->
                                hosts.contains(each.host()) && each.match().equals(path.match()))
                        .filter(each -> path.isAt(each.path(), each.exact()))
                        .mapToInt(each -> each.precedence().compareTo(path.precedence()))
                        .anyMatch(order -> order > 0 || (order == 0 && OLDEST_FIRST.compare(other, ingress) < 0)));
        return Stream.<HasMetadata>concat(applied, others).findFirst();
    }

    boolean isOn(Application application, Entrypoint entrypoint, String host) {
        return entrypoint.host() == null
                ? isGeneratedName(application, host)
                : entrypoint.host().equals(host);
    }
}
