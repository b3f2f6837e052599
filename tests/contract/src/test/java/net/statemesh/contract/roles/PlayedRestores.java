// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contract.roles;

import static org.assertj.core.api.Assertions.assertThat;

import net.statemesh.api.deleted.DeletedStore;
import net.statemesh.api.deleted.StoreKind;
import net.statemesh.zone.PlayedDeletedStores;

/** Deleted stores that the master brings back. It refuses one whose name {@link PlayedDatabases} has taken. */
record PlayedRestores(PlayedCloud zone, String project) {
    void run() {
        PlayedDeletedStores deleted = new PlayedDeletedStores(zone.admin(), project);
        deleted.restore(deleted.pretend(StoreKind.FILE_SYSTEM, "played-restored"));
        deleted.restore(deleted.pretend(StoreKind.DATABASE, "played-restored"));
        DeletedStore namesake = deleted.pretend(StoreKind.DATABASE, "played-database");
        assertThat(deleted.refusal(namesake)).contains("another database");
        deleted.request(namesake, "purge");
        deleted.awaitGone(namesake);
    }
}
