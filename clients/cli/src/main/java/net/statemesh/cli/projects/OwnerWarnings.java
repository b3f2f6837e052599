// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.projects;

import java.util.ArrayList;
import java.util.List;
import net.statemesh.cli.access.UserObjects;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ClientErrors;

/** What an administrator must know after setting a project's owner. An unknown name is not an error, because it can be that of a certificate. */
final class OwnerWarnings {
    private OwnerWarnings() {}

    /** @param previous empty if the project had no owner */
    static List<String> of(ApiClient api, String project, String previous, String owner) {
        List<String> warnings = new ArrayList<>();
        if (!owner.startsWith("0x") && isUnknown(api, owner)) {
            warnings.add("The zone has no user '" + owner
                    + "'. Unless a certificate has that name, check the spelling or run: statemesh users add " + owner);
        }
        if (!previous.isEmpty() && !previous.equals(owner)) {
            warnings.add("Change the Secrets that '" + previous
                    + "' knew. To review the remaining deploy tokens, run: statemesh tokens list --project " + project);
        }
        return warnings;
    }

    static boolean isUnknown(ApiClient api, String user) {
        return ClientErrors.unlessForbidden(
                () -> api.list(UserObjects.ACCOUNTS).stream()
                        .noneMatch(
                                account -> account.at("/metadata/name").asText().equals(user)),
                false);
    }
}
