// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.stores;

import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.deleted.DeletedStores;
import picocli.CommandLine.Option;

/** Lets an administrator work on the deleted stores of the whole zone. */
final class ScopeOption {
    @Option(
            names = {"-A", "--all-projects"},
            description = "Include all projects, also deleted ones. This needs an administrator.")
    private boolean allProjects;

    DeletedStores stores(ApiClient api, String project) {
        return new DeletedStores(api, allProjects ? "" : project);
    }
}
