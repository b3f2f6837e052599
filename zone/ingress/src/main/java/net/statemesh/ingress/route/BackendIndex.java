// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.api.ingress.BackendIds;
import org.jspecify.annotations.Nullable;

/**
 * Knows the guards on each backend and the objects whose routes would inherit them. A change rebuilds other hosts only
 * when a backend gains or loses a distinct guard, and then only the hosts of that backend. Applications without guards
 * take no space here. Used by one thread.
 */
final class BackendIndex {
    private record Backend(String project, String id) {}

    private record Placed(Backend backend, BackendGuard guard) {}

    /** Each guard with the number of routes that have it. */
    private final Map<Backend, Map<BackendGuard, Integer>> guards = new HashMap<>();

    private final Map<Backend, Set<String>> inheritingIngresses = new HashMap<>();

    /** Returns the keys of the objects whose inherited guards may have changed. */
    Set<String> replace(@Nullable ApplicationRoutes old, @Nullable ApplicationRoutes now) {
        if (old != null) {
            inheritedBackends(old)
                    .forEach(backend -> inheritingIngresses.computeIfPresent(
                            backend, (_, keys) -> keys.remove(old.key()) && keys.isEmpty() ? null : keys));
        }
        if (now != null) {
            inheritedBackends(now)
                    .forEach(backend -> inheritingIngresses
                            .computeIfAbsent(backend, _ -> new HashSet<>())
                            .add(now.key()));
        }
        Set<Backend> changed = new HashSet<>();
        // adding comes first, so that a guard that stays never counts as changed
        for (Placed each : placed(now)) {
            if (guards.computeIfAbsent(each.backend(), _ -> new HashMap<>()).merge(each.guard(), 1, Integer::sum)
                    == 1) {
                changed.add(each.backend());
            }
        }
        for (Placed each : placed(old)) {
            guards.computeIfPresent(each.backend(), (backend, counts) -> {
                if (counts.computeIfPresent(each.guard(), (_, count) -> count == 1 ? null : count - 1) == null) {
                    changed.add(backend);
                }
                return counts.isEmpty() ? null : counts;
            });
        }
        Set<String> affected = new HashSet<>();
        for (Backend backend : changed) {
            affected.addAll(inheritingIngresses.getOrDefault(backend, Set.of()));
            BackendIds.applicationOf(backend.id())
                    .ifPresent(name -> affected.add(ApplicationRoutes.key(backend.project(), name)));
        }
        return affected;
    }

    /** The guards of all routes to the backends of this one, on any host. */
    List<BackendGuard> guardsBehind(HostPaths.Claimed route) {
        return guards.isEmpty()
                ? List.of()
                : backends(route)
                        .flatMap(backend -> guards.getOrDefault(backend, Map.of()).keySet().stream())
                        .distinct()
                        .toList();
    }

    /** A custom domain only repeats the guards of its application. */
    private static List<Placed> placed(@Nullable ApplicationRoutes object) {
        return object == null || object.aliasOf() != null
                ? List.of()
                : routes(object)
                        .filter(HostPaths.Claimed::passesOnGuard)
                        .flatMap(route -> backends(route).map(backend -> new Placed(backend, BackendGuard.of(route))))
                        .toList();
    }

    private static Stream<Backend> inheritedBackends(ApplicationRoutes object) {
        return object.isIngress()
                ? routes(object).filter(HostPaths.Claimed::inheritsGuards).flatMap(BackendIndex::backends)
                : Stream.empty();
    }

    private static Stream<HostPaths.Claimed> routes(ApplicationRoutes object) {
        return object.paths().stream().map(claim -> new HostPaths.Claimed(object, claim));
    }

    private static Stream<Backend> backends(HostPaths.Claimed route) {
        return route.backends().stream().map(id -> new Backend(route.by().project(), id));
    }
}
