// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contract.roles;

import net.statemesh.api.deleted.DeletedStore;
import net.statemesh.api.deleted.StoreKind;
import net.statemesh.zone.PlayedDeletedStores;

/** Deleted stores that the master brings back. They stay until their project is deleted. */
record PlayedRestores(PlayedCloud zone, String project) {
    void run() {
        PlayedDeletedStores deleted = new PlayedDeletedStores(zone.admin(), project);
        deleted.restore(deleted.pretend(StoreKind.FILE_SYSTEM, "played-restored"));
        deleted.restore(deleted.pretend(StoreKind.DATABASE, "played-restored"));
        DeletedStore purged = deleted.pretend(StoreKind.DATABASE, "played-purged");
        deleted.request(purged, "purge");
        deleted.awaitGone(purged);
    }
}
