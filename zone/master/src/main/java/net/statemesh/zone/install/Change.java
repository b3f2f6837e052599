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
    /** The kind of change. */
    public enum Action {
        /** The object does not exist yet. */
        CREATE,
        /** The object differs. */
        CHANGE,
        /** The object is up to date. */
        KEEP,
        /** The object is obsolete, or the zone is being uninstalled. */
        REMOVE,
        /** The object exists but was not created by an installation, and must not be touched. */
        REFUSE
    }

    public Change {
        fields = List.copyOf(fields);
    }

    static Change of(Action action, ObjectName object) {
        return new Change(action, object.spoken(), List.of());
    }
}
