// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.admission;

import static net.statemesh.zone.admission.PolicyBuilder.DELETE;
import static net.statemesh.zone.admission.PolicyBuilder.UPDATE;

import java.util.List;
import java.util.stream.Stream;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.dependents.Dependent;
import net.statemesh.api.dependents.InUse;

/**
 * Denies the deletion of a store that {@link InUse} lists, and the purge of such a volume. The list lags behind, so a
 * user counts only if the API server still has it. That lets a client delete a workload and then its stores without a
 * pause. A policy can look up only one kind, so each kind of user has its own.
 */
public final class InUsePolicies {
    /** The start of the names of the policies and their bindings. */
    public static final String PREFIX = "statemesh-used-by-";

    private InUsePolicies() {}

    static Stream<PolicyBuilder> all() {
        return InUse.USERS.stream().flatMap(user -> Stream.of(deletions(user), purges(user)));
    }

    /** A claim that is not bound has no data. */
    private static PolicyBuilder deletions(Dependent.Kind user) {
        return usedBy(user, "deletions")
                .on(ApiGroup.GROUP, List.of("buckets", "filesystems", "databases", "volumes"), DELETE)
                .on("", List.of("persistentvolumeclaims"), DELETE)
                .when(
                        "bound",
                        "oldObject.kind != 'PersistentVolumeClaim' || oldObject.spec.?volumeName.orValue('') != ''");
    }

    /** This can fail open, because a purge waits for the deletion of the claim. */
    private static PolicyBuilder purges(Dependent.Kind user) {
        return usedBy(user, "purges")
                .on(ApiGroup.GROUP, List.of("volumes"), UPDATE)
                .failingOpen()
                .when("purges", "object.?spec.?purge.orValue(false) && !oldObject.?spec.?purge.orValue(false)");
    }

    private static PolicyBuilder usedBy(Dependent.Kind user, String requests) {
        return new PolicyBuilder(PREFIX + user.word() + "-" + requests)
                .inNamespacesWith(InUse.KEY)
                .forEach(user)
                .when("not-a-component", "!" + Cel.IS_COMPONENT)
                .when(
                        "not-deleted",
                        "oldObject != null && !has(oldObject.metadata.deletionTimestamp) && oldObject.?status.?deletedAt.orValue('') == ''")
                .let("isVolume", "oldObject.kind in ['Volume', 'PersistentVolumeClaim']")
                .let(
                        "name",
                        "oldObject.kind == 'Volume' ? oldObject.?status.?claim.orValue('') : oldObject.metadata.name")
                .let(
                        "store",
                        "(variables.isVolume ? 'persistentvolumeclaim' : oldObject.kind.lowerAscii()) + '/' + variables.name + ': '")
                .let(
                        "users",
                        Cel.annotation("namespaceObject", InUse.KEY)
                                + ".split('\\n').filter(l, l.startsWith(variables.store)).join('').replace(variables.store, '')")
                .let(
                        "noun",
                        "variables.isVolume ? 'volume' : oldObject.kind == 'FileSystem' ? 'file system' : oldObject.kind.lowerAscii()")
                .require(
                        """
                        has(namespaceObject.metadata.deletionTimestamp) || has(params.metadata.deletionTimestamp)
                          || !('%s/' + params.metadata.name in variables.users.split(', '))
                        """.formatted(user.word()),
                        InUse.REFUSED,
                        "The ${variables.noun} '${variables.name}' is in use by ${variables.users}",
                        "delete it, first delete these, or change them so that they no longer use it");
    }
}
