// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.stores;

import net.statemesh.cli.Confirmation;
import net.statemesh.cli.ProjectVerb;
import net.statemesh.cli.Session;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.deleted.DeletedStoreView;
import net.statemesh.cli.operation.Operation;
import net.statemesh.machine.Json;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code deleted purge}. */
final class PurgeDeleted extends ProjectVerb {
    @Parameters(paramLabel = "STORE", description = "Name, KIND/NAME or ID of the deleted store.")
    private String store = "";

    @Mixin
    private final ScopeOption scope = new ScopeOption();

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    PurgeDeleted(Session session) {
        super(session);
    }

    @Override
    protected int runIn(ApiClient api, String project) {
        Operation<DeletedStoreView> purge = scope.stores(api, project).purge(store);
        if (!confirmation.given(session, purge.plan())) {
            return 1;
        }
        DeletedStoreView purged = purge.run(session.console());
        output.print(session.console(), purged.id(), () -> Json.tree(purged));
        return 0;
    }
}
