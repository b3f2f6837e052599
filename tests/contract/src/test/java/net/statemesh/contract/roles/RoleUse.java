// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contract.roles;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import net.statemesh.contract.engine.Call;

/** Compares what roles give with what their holders did. */
final class RoleUse {
    /** Namespaces that every zone has and that are no project's. */
    private static final Set<String> SYSTEM = Set.of("statemesh-system", "kube-node-lease", "kube-system");

    private final String played;
    /** By grant: the calls that nothing else allowed. */
    private final Map<Grant, Set<Call>> needed = new HashMap<>();

    private final Set<Grant> doubled = new HashSet<>();

    /** @param played is in every name that the scenario has chosen; other names are the same in every zone */
    private RoleUse(String played) {
        this.played = played;
    }

    /** What is wrong, for who has to put it right; empty when each role is exactly what its holders need. */
    static List<String> findings(String played, List<Holder> holders) {
        RoleUse use = new RoleUse(played);
        Set<String> findings = new TreeSet<>();
        for (Holder holder : holders) {
            holder.calls().stream()
                    .filter(call -> !call.allowed())
                    .forEach(call -> findings.add("refused, so a role lacks it: " + call));
            holder.calls().stream().filter(Call::allowed).forEach(call -> use.count(holder, call));
        }
        holders.stream()
                .flatMap(holder -> holder.grants().stream())
                .distinct()
                .forEach(grant -> findings.addAll(use.findings(grant)));
        return List.copyOf(findings);
    }

    private void count(Holder holder, Call call) {
        List<Grant> covering =
                holder.grants().stream().filter(grant -> grant.covers(call)).toList();
        if (covering.size() == 1) {
            needed.computeIfAbsent(covering.getFirst(), grant -> new HashSet<>())
                    .add(call);
        } else {
            doubled.addAll(covering);
        }
    }

    private List<String> findings(Grant grant) {
        Set<Call> calls = needed.getOrDefault(grant, Set.of());
        if (calls.isEmpty()) {
            return List.of(
                    doubled.contains(grant)
                            ? "given by another rule as well: " + grant
                            : "never used, so either the role has too much or the scenario lacks a step: " + grant);
        }
        List<String> findings = new ArrayList<>();
        Set<String> namespaces = calls.stream().map(Call::namespace).collect(Collectors.toSet());
        if (grant.where().isEmpty() && SYSTEM.containsAll(namespaces)) {
            findings.add("given everywhere, used only in " + namespaces + ": " + grant);
        }
        Set<String> names = calls.stream().map(Call::name).collect(Collectors.toSet());
        String only = names.size() == 1 ? names.iterator().next() : "";
        if (grant.name().isEmpty() && !only.isEmpty() && !only.contains(played)) {
            findings.add("given for every name, used only for '" + only + "': " + grant);
        }
        return Collections.unmodifiableList(findings);
    }
}
