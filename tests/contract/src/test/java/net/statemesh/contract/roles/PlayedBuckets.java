// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contract.roles;

import static net.statemesh.zone.TestZone.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import net.statemesh.api.Labels;
import net.statemesh.api.bucket.ObjectServerNames;
import net.statemesh.api.deleted.DeletedStore;
import net.statemesh.zone.PlayedBucket;
import net.statemesh.zone.PlayedDeletedStores;
import net.statemesh.zone.PlayedObjectServer;

/** A bucket whose keys are rotated and revoked, and which is then deleted and purged with its server. */
record PlayedBuckets(PlayedCloud zone, String project) {
    void run() {
        try (PlayedObjectServer server = new PlayedObjectServer(zone.admin(), project, zone.home("objects"))) {
            PlayedBucket bucket =
                    new PlayedBucket(zone.admin(), project, "played-bucket").create("{keys: [{name: a}, {name: b}]}");
            server.start();
            bucket.awaitReady();
            bucket.patch("{'spec': {'keys': [{'name': 'a', 'nonce': '1'}]}}").awaitReady();
            bucket.resource().delete();
            await().until(() -> zone.application(project, ObjectServerNames.NAME) == null);
            PlayedDeletedStores deleted = new PlayedDeletedStores(zone.admin(), project);
            DeletedStore store = deleted.named(bucket.name());
            await().until(() -> zone.admin()
                    .pods()
                    .inNamespace(project)
                    .withLabel(Labels.APPLICATION, ObjectServerNames.NAME)
                    .list()
                    .getItems()
                    .isEmpty());
            deleted.request(store, "purge");
            server.start();
            deleted.awaitGone(store);
            await().until(() -> zone.application(project, ObjectServerNames.NAME) == null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
