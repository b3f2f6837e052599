// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.databases;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import net.statemesh.cli.ProjectVerb;
import net.statemesh.cli.Session;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.output.Ages;
import net.statemesh.cli.output.Listing;
import net.statemesh.cli.output.Listing.Column;
import net.statemesh.cli.store.DatabaseView;
import net.statemesh.cli.store.ProjectDatabases;

/** {@code databases list}. */
final class ListDatabases extends ProjectVerb {
    ListDatabases(Session session) {
        super(session);
    }

    @Override
    protected int runIn(ApiClient api, String project) {
        Instant now = Instant.now();
        List<Column<DatabaseView>> columns = List.of(
                Column.of("NAME", DatabaseView::name),
                Column.of("ENGINE", DatabaseView::engine),
                Column.of("PHASE", DatabaseView::phase),
                Column.of("USED", DatabaseInfo::used),
                Column.of("SIZE", database -> database.spec().size().toString()),
                Column.of("ACCESS", database -> database.spec().publicAccess() ? "public" : "private"),
                Column.of("AGE", database -> Ages.ofObject(database.document(), now)),
                Column.of(
                        "REASON", database -> Objects.toString(database.status().reason(), "-")),
                Column.wide(
                        "ENDPOINT",
                        database -> Objects.toString(database.status().endpoint(), "-")));
        new Listing<>(columns, DatabaseView::name, DatabaseView::document)
                .print(
                        new ProjectDatabases(api, project).all(),
                        output.format(),
                        session.console(),
                        "No databases. Next: statemesh databases create shop");
        return 0;
    }
}
