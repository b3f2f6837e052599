// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.ingress;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressClass;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.Hostnames;
import net.statemesh.api.Reason;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.bucket.ObjectServerNames;
import net.statemesh.api.ingress.IngressClasses;
import net.statemesh.api.ingress.IngressNames;
import net.statemesh.api.ingress.IngressPath;
import net.statemesh.api.ingress.IngressRules;
import org.jspecify.annotations.Nullable;

/**
 * The result of evaluating an Ingress.
 *
 * @param hosts the granted hosts, which routers read from the status
 * @param warnings everything that is not served as written
 */
public record IngressVerdict(List<String> hosts, List<Warning> warnings) {
    /**
     * The content of a warning Event.
     *
     * @param reason one of {@link Reason}
     */
    public record Warning(String reason, String message) {}

    /**
     * Evaluates an Ingress of the zone's class.
     *
     * @param services the namespace's Services by name
     */
    public static IngressVerdict of(Ingress ingress, HostClaims claims, Function<String, @Nullable Service> services) {
        IngressRules rules = claims.rulesOf(ingress);
        String project = ingress.getMetadata().getNamespace();
        List<String> hosts = new ArrayList<>();
        List<Warning> warnings = new ArrayList<>();
        for (String host : rules.hosts()) {
            String owner = claims.owner(host)
                    .map(by -> by.getMetadata().getNamespace())
                    .orElse(project);
            if (ObjectServerNames.isReservedAgainst(project, host)) {
                warnings.add(new Warning(
                        Reason.HOST_TAKEN,
                        "host '" + host + "' is not served: it is reserved for another project's buckets"));
            } else if (owner.equals(project)) {
                hosts.add(host);
            } else {
                warnings.add(new Warning(
                        Reason.HOST_TAKEN,
                        "host '" + host + "' is not served: project '" + owner
                                + "' has it; choose another, or none for a generated name"));
            }
        }
        Stream.concat(
                        rules.leftOut().stream(),
                        rules.paths().stream()
                                .filter(path -> hosts.contains(path.host()) && path.refused() == null)
                                .flatMap(path -> shadowed(ingress, path, claims)
                                        .map(Stream::of)
                                        .orElseGet(() -> path.toEachService().stream()
                                                .flatMap(each -> deadEnd(each, services).stream()))))
                .distinct()
                .forEach(message -> warnings.add(new Warning(Reason.INGRESS_NOT_SERVED, message)));
        GuardNotices.of(ingress, hosts, claims, services)
                .forEach(message -> warnings.add(new Warning(Reason.GUARD_INCOMPLETE, message)));
        return new IngressVerdict(List.copyOf(hosts), List.copyOf(warnings));
    }

    private static Optional<String> shadowed(Ingress ingress, IngressPath path, HostClaims claims) {
        return claims.before(ingress, path)
                .map(other -> path.describe() + " is not served: " + other.getKind() + " '"
                        + other.getMetadata().getName() + "' has it");
    }

    private static Optional<String> deadEnd(IngressPath path, Function<String, @Nullable Service> services) {
        if (path.service().isEmpty()) {
            return Optional.empty();
        }
        Service service = services.apply(path.service());
        String start = path.describe() + " has no backend: Service '" + path.service() + "' ";
        if (service == null) {
            return Optional.of(start + "is not in this namespace");
        }
        if (IngressPath.selectorOf(service).isEmpty()) {
            return Optional.of(start + "has no selector, and routers forward only to pods of this namespace");
        }
        return path.portOf(service).isPresent()
                ? Optional.empty()
                : Optional.of(start + "has no TCP port " + path.port().getValue() + "; it has "
                        + service.getSpec().getPorts().stream()
                                .map(port ->
                                        port.getPort() + (port.getName() == null ? "" : " (" + port.getName() + ")"))
                                .collect(Collectors.joining(", ")));
    }

    /** Evaluates an Ingress of another class: the zone's hosts are revoked, and its own controller's entries stay. */
    public static IngressVerdict ofForeign(Ingress ingress, Collection<IngressClass> classes, ZoneSettings zone) {
        List<String> wanted = IngressNames.wanted(ingress, zone);
        List<String> left = IngressNames.held(ingress).stream()
                .filter(host -> !(wanted.contains(host) && Hostnames.isInZone(host, zone)))
                .toList();
        // Warn only if the zone's class is the only one and the default. Other controllers may have no IngressClass.
        Optional<Warning> unknownClass = IngressClasses.of(ingress)
                .filter(_ -> classes.size() == 1 && IngressClasses.isOnlyDefault(classes))
                .map(name -> new Warning(
                        Reason.INGRESS_NOT_SERVED,
                        "class '" + name + "' is not served: use the class " + IngressClasses.NAME + ", or no class"));
        return new IngressVerdict(left, unknownClass.stream().toList());
    }
}
