// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.database;

import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.application.Absent;
import org.jspecify.annotations.Nullable;

/** A PostgreSQL or Redis server that the zone runs for a project. {@link DatabaseNames} lists its parts. */
@Group(ApiGroup.GROUP)
@Version(ApiGroup.VERSION)
@AdditionalPrinterColumn(name = "Engine", jsonPath = ".spec.engine", type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(name = "Phase", jsonPath = ".status.phase", type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(name = "Reason", jsonPath = ".status.reason", type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(
        name = "Age",
        jsonPath = ".metadata.creationTimestamp",
        type = AdditionalPrinterColumn.Type.DATE)
public class Database extends CustomResource<DatabaseSpec, DatabaseStatus> implements Namespaced {
    /** Keeps a deleted Database until no workload uses it and its server and volume are deleted. */
    public static final String FINALIZER = ApiGroup.GROUP + "/database";

    /**
     * A new value of this annotation makes the master update the status, and copy the value to
     * {@code status.refreshed}.
     */
    public static final String REFRESH = ApiGroup.GROUP + "/refresh";

    private static final long serialVersionUID = 1;

    public String name() {
        return getMetadata().getName();
    }

    /** Returns the name of the backup archive. A database that was deleted and restored continues its archive. */
    public String archive() {
        DatabaseStatus.Backups backups = state().backups();
        return backups == null ? DatabaseNames.archive(name(), getMetadata().getUid()) : backups.archive();
    }

    /** Returns the status, or that of a new database. */
    public DatabaseStatus state() {
        return Absent.or(getStatus(), DatabaseStatus.NEW);
    }

    @Override
    protected @Nullable DatabaseSpec initSpec() {
        return null;
    }

    @Override
    protected @Nullable DatabaseStatus initStatus() {
        return null;
    }
}
