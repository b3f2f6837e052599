// SPDX-License-Identifier: Apache-2.0
package net.statemesh.architecture;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the dependencies between packages that lie on a cycle of any length, also inside one module. */
final class PackageCycles {
    private static final String PREFIX = "net.statemesh.";

    /**
     * Each of these assembles a module from its packages, and shares its own package with types that those packages use. It therefore counts as
     * a package by itself; a dependency on it is still part of a cycle.
     */
    private static final Set<String> ENTRY_POINTS =
            Set.of("cli.Commands", "cli.PortableMain", "launcher.Main", "node.Agent");

    private PackageCycles() {}

    /** Maps each package of StateMesh to the other ones that it uses. */
    static Map<String, Set<String>> graphOf(JavaClasses classes) {
        Map<String, Set<String>> graph = new HashMap<>();
        for (JavaClass type : classes) {
            for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
                JavaClass target = dependency.getTargetClass().getBaseComponentType();
                if (target.getName().startsWith(PREFIX) && !packageOf(target).equals(packageOf(type))) {
                    graph.computeIfAbsent(packageOf(type), _ -> new HashSet<>()).add(packageOf(target));
                }
            }
        }
        return graph;
    }

    private static String packageOf(JavaClass type) {
        String outermost = type.getName().substring(PREFIX.length()).split("\\$", 2)[0];
        return ENTRY_POINTS.contains(outermost)
                ? outermost
                : type.getPackageName().substring(PREFIX.length());
    }

    /** One line {@code a -> b} for each dependency from which a path leads back. */
    static Set<String> dependencies(Map<String, Set<String>> graph) {
        Set<String> lines = new TreeSet<>();
        for (String start : graph.keySet()) {
            reachable(graph, start).stream()
                    .filter(user -> graph.getOrDefault(user, Set.of()).contains(start))
                    .forEach(user -> lines.add(user + " -> " + start));
        }
        return lines;
    }

    /** The lines to add (+) and to delete (-) so that {@code known} equals {@code found}; empty if it does. */
    static List<String> difference(Set<String> known, Set<String> found) {
        return Stream.concat(
                        found.stream().filter(line -> !known.contains(line)).map(line -> "+" + line),
                        known.stream().filter(line -> !found.contains(line)).map(line -> "-" + line))
                .sorted()
                .toList();
    }

    private static Set<String> reachable(Map<String, Set<String>> graph, String start) {
        Set<String> seen = new HashSet<>();
        Deque<String> open = new ArrayDeque<>(List.of(start));
        while (!open.isEmpty()) {
            graph.getOrDefault(open.pop(), Set.of()).stream().filter(seen::add).forEach(open::push);
        }
        return seen;
    }
}
