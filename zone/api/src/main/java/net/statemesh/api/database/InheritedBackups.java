// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.database;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import net.statemesh.api.ApiGroup;
import net.statemesh.machine.Json;

/** The backup settings that a restored database takes from its source. The Secret of an archive records them. */
public final class InheritedBackups {
    /** The annotation of that Secret: {@code spec.backups} of the database that wrote the archive last, as JSON. */
    public static final String ANNOTATION = ApiGroup.GROUP + "/backup-settings";

    private InheritedBackups() {}

    /**
     * Returns the recorded settings that {@code given} does not set.
     *
     * @param recorded the value of {@link #ANNOTATION}, which is empty for an archive of an earlier release
     * @param given {@code spec.backups} of the new database as it is stored, without defaults
     */
    public static ObjectNode of(String recorded, JsonNode given) {
        ObjectNode inherited = Json.treeOrMissing(recorded) instanceof ObjectNode settings ? settings : Json.object();
        inherited.remove("enabled");
        given.fieldNames().forEachRemaining(inherited::remove);
        return inherited;
    }
}
