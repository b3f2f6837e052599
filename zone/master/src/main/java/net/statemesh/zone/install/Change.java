// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.install;

import java.util.List;

/**
 * What an installation or uninstallation does with one object.
 *
 * @param object a display name, for example {@code clusterrole statemesh-master}
 * @param fields the differing fields for {@link Action#CHANGE}, for example {@code data.domain}
 */
public record Change(Action action, String object, List<String> fields) {
    public enum Action {
        CREATE,
        CHANGE,
        KEEP,
        /** The object is obsolete, or the zone is being uninstalled. */
        REMOVE,
        /** The object exists but was not created by an installation, so the caller must not install. */
        REFUSE
    }

    public Change {
        fields = List.copyOf(fields);
    }

    static Change of(Action action, ObjectName object) {
        return new Change(action, object.spoken(), List.of());
    }
}
