// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.stores;

import java.time.Instant;
import java.util.List;
import net.statemesh.cli.ProjectVerb;
import net.statemesh.cli.Session;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.deleted.DeletedStoreView;
import net.statemesh.cli.output.Ages;
import net.statemesh.cli.output.Listing;
import net.statemesh.cli.output.Listing.Column;
import net.statemesh.machine.Json;
import picocli.CommandLine.Mixin;

/** {@code deleted list}. */
final class ListDeleted extends ProjectVerb {
    @Mixin
    private final ScopeOption scope = new ScopeOption();

    ListDeleted(Session session) {
        super(session);
    }

    @Override
    protected int runIn(ApiClient api, String project) {
        Instant now = Instant.now();
        new Listing<DeletedStoreView>(
                        List.of(
                                Column.of(
                                        "PROJECT",
                                        store -> store.project() + (store.projectDeleted() ? " (deleted)" : "")),
                                Column.of("KIND", DeletedStoreView::kind),
                                Column.of("NAME", DeletedStoreView::name),
                                Column.of("DELETED", store -> Ages.since(store.deletedAt(), now) + " ago"),
                                Column.of("ERASED", store -> store.erasing() ? "now" : store.eraseAt()),
                                Column.of("ID", DeletedStoreView::id),
                                Column.of("MESSAGE", DeletedStoreView::message)),
                        DeletedStoreView::id,
                        Json::tree)
                .print(scope.stores(api, project).all(), output.format(), session.console(), "No deleted stores.");
        return 0;
    }
}
