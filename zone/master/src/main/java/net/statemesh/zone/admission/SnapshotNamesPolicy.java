// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.admission;

import java.util.List;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;

/**
 * Denies a second snapshot with the name of an existing one, which would not be taken. A list of the type {@code set}
 * would instead block all updates of a Volume that already repeats a name. The snapshots of a virtual machine are those
 * of its volumes.
 */
final class SnapshotNamesPolicy {
    private static final ErrorCode NAME_TAKEN = new ErrorCode("SM-POLICY-003", ErrorKind.USER);

    private SnapshotNamesPolicy() {}

    static PolicyBuilder policy() {
        return new PolicyBuilder("statemesh-snapshot-names")
                .on(ApiGroup.GROUP, List.of("volumes"), PolicyBuilder.CREATE, PolicyBuilder.UPDATE)
                .let("before", Cel.specList("oldObject", "snapshots"))
                .let("after", Cel.specList("object", "snapshots"))
                .let("repeated", """
                        variables.after.filter(n, variables.after.indexOf(n) != variables.after.lastIndexOf(n)
                          && size(variables.after.filter(m, m == n)) > size(variables.before.filter(m, m == n)))
                        """)
                .require(
                        "size(variables.repeated) == 0",
                        NAME_TAKEN,
                        "A snapshot named '${variables.repeated[0]}' exists already, and spec.snapshots cannot list it twice",
                        "take a new snapshot, choose another name, or delete that one first");
    }
}
