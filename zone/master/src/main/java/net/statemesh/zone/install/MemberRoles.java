// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.install;

import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.PolicyRuleBuilder;
import java.util.List;
import net.statemesh.api.access.ImageRepository;
import net.statemesh.api.access.ProjectRole;

/** Derives the roles of developers and viewers from that of the owner, so that a new resource needs only one rule. */
final class MemberRoles {
    private static final List<String> READ = List.of("get", "list", "watch");
    private static final List<String> ACCESS_CONTROL = List.of("roles", "rolebindings");

    /** Reading any other subresource can run a command or open a connection. */
    private static final List<String> HARMLESS_SUBRESOURCES = List.of("status", "scale", "log");

    private static final List<String> CONFIDENTIAL = List.of("secrets", ImageRepository.RESOURCE);

    private MemberRoles() {}

    static ClusterRole of(ProjectRole role) {
        return Roles.clusterRole(
                role.clusterRole(),
                narrow(role, Roles.projectOwner().getRules()).toArray(PolicyRule[]::new));
    }

    /** Returns the part of an owner's rules that a role has. */
    static List<PolicyRule> narrow(ProjectRole role, List<PolicyRule> owner) {
        return owner.stream()
                .flatMap(rule -> rule.getResources().stream()
                        .map(resource -> new PolicyRuleBuilder(rule)
                                .withResources(resource)
                                .withVerbs(rule.getVerbs().stream()
                                        .filter(verb -> allows(role, verb, resource))
                                        .toList())
                                .build()))
                .filter(rule -> !rule.getVerbs().isEmpty())
                .toList();
    }

    private static boolean allows(ProjectRole role, String verb, String resource) {
        return switch (role) {
            case OWNER -> true;
            case DEVELOPER ->
                ACCESS_CONTROL.contains(resource) ? READ.contains(verb) : !resource.equals("serviceaccounts/token");
            case VIEWER ->
                READ.contains(verb)
                        && !CONFIDENTIAL.contains(resource)
                        && (!resource.contains("/")
                                || HARMLESS_SUBRESOURCES.contains(resource.substring(resource.indexOf('/') + 1)));
        };
    }
}
