// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.stores;

import net.statemesh.cli.ProjectVerb;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.deleted.DeletedStoreView;
import net.statemesh.cli.deleted.DeletedStores;
import net.statemesh.cli.operation.Operation;
import net.statemesh.machine.Json;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code deleted restore}. */
final class RestoreDeleted extends ProjectVerb {
    @Parameters(paramLabel = "STORE", description = "Name, KIND/NAME or ID of the deleted store.")
    private String store = "";

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    RestoreDeleted(Session session) {
        super(session);
    }

    @Override
    protected int runIn(ApiClient api, String project) {
        Operation<DeletedStoreView> restore =
                new DeletedStores(api, project).restore(store, wait.wanted() ? wait.timeout() : null);
        session.console().show(restore.plan());
        DeletedStoreView restored = restore.run(session.console());
        output.print(session.console(), restored.name(), () -> Json.tree(restored));
        return 0;
    }
}
