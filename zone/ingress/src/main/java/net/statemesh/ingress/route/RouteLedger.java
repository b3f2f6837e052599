// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Builds each {@link RouteTable} incrementally, reassembling only the affected hosts. The result does not depend on the
 * order in which changes arrive. Not thread-safe.
 */
public final class RouteLedger {
    private final Map<String, ApplicationRoutes> applications = new HashMap<>();
    private final Map<String, TreeSet<ApplicationRoutes>> claimants = new HashMap<>();
    /** For a host, the custom domains that serve its routes too. */
    private final Map<String, Set<ApplicationRoutes>> mirrors = new HashMap<>();

    private final BackendIndex backends = new BackendIndex();
    private final ReferenceCounts<Endpoint> alive = new ReferenceCounts<>();
    private final ReferenceCounts<String> scaled = new ReferenceCounts<>();
    private final Demands demands = new Demands();
    private RouteTable table = RouteTable.EMPTY;

    /** A new table, and the endpoints of terminated replicas, whose connections must be drained. */
    public record Change(RouteTable table, List<Endpoint> ended) {}

    /** Returns null if the routes are unchanged. */
    public @Nullable Change put(ApplicationRoutes routes) {
        ApplicationRoutes old = applications.put(routes.key(), routes);
        return routes.equals(old) ? null : replace(old, routes);
    }

    /** Returns null if the key was unknown. */
    public @Nullable Change remove(String key) {
        ApplicationRoutes old = applications.remove(key);
        return old == null ? null : replace(old, null);
    }

    private Change replace(@Nullable ApplicationRoutes old, @Nullable ApplicationRoutes now) {
        Set<String> touched = new HashSet<>();
        if (old != null) {
            for (String host : hosts(old)) {
                touched.add(host);
                TreeSet<ApplicationRoutes> others = claimants.get(host);
                if (others != null) {
                    others.remove(old);
                }
            }
        }
        if (now != null) {
            for (String host : hosts(now)) {
                touched.add(host);
                claimants
                        .computeIfAbsent(host, any -> new TreeSet<>(ApplicationRoutes.OLDEST_FIRST))
                        .add(now);
            }
        }
        if (old != null && old.mirrorOf() != null) {
            mirrors.computeIfPresent(old.mirrorOf(), (_, all) -> all.remove(old) && all.isEmpty() ? null : all);
        }
        if (now != null && now.mirrorOf() != null) {
            mirrors.computeIfAbsent(now.mirrorOf(), _ -> new TreeSet<>(ApplicationRoutes.OLDEST_FIRST))
                    .add(now);
        }
        for (String key : backends.replace(old, now)) {
            ApplicationRoutes affected = applications.get(key);
            if (affected != null) {
                touched.addAll(hosts(affected));
            }
        }
        for (String host : List.copyOf(touched)) {
            mirrors.getOrDefault(host, Set.of()).forEach(domain -> touched.addAll(hosts(domain)));
        }
        assemble(touched);
        scaled.replace(scaled(old), scaled(now)).forEach(demands::forget);
        // Endpoints are reference-counted, because applications and Ingresses can share replicas.
        return new Change(
                table, alive.replace(old == null ? List.of() : old.alive(), now == null ? List.of() : now.alive()));
    }

    private void assemble(Set<String> touched) {
        List<HostRoutes> changed = new ArrayList<>();
        List<String> removed = new ArrayList<>();
        for (String host : touched) {
            Set<ApplicationRoutes> owners = claimants.get(host);
            if (owners == null || owners.isEmpty()) {
                claimants.remove(host);
                removed.add(host);
            } else {
                changed.add(HostRoutes.assemble(
                        host, HostPaths.of(host, this::claimantsOf), table.find(host), demands, backends));
            }
        }
        table = table.with(changed, removed);
    }

    private Collection<ApplicationRoutes> claimantsOf(String host) {
        return Objects.requireNonNullElse(claimants.get(host), List.of());
    }

    private static List<String> scaled(@Nullable ApplicationRoutes routes) {
        return routes == null
                ? List.of()
                : routes.paths().stream()
                        .map(ApplicationRoutes.PathClaim::scaled)
                        .filter(Objects::nonNull)
                        .map(Scaled::application)
                        .toList();
    }

    private static Set<String> hosts(ApplicationRoutes routes) {
        Set<String> hosts = new HashSet<>();
        routes.paths().forEach(claim -> hosts.add(claim.host()));
        return hosts;
    }

    /** Safe for use by other threads. */
    Demands demands() {
        return demands;
    }

    public RouteTable table() {
        return table;
    }

    public @Nullable ApplicationRoutes application(String key) {
        return applications.get(key);
    }

    public int size() {
        return applications.size();
    }

    public Set<String> keys() {
        return Set.copyOf(applications.keySet());
    }

    /** Returns all desired routes, oldest first. */
    public Collection<ApplicationRoutes> applications() {
        return applications.values().stream()
                .sorted(ApplicationRoutes.OLDEST_FIRST)
                .toList();
    }
}
