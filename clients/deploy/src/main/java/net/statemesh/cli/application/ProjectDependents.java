// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.application;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.function.Function;
import net.statemesh.api.dependents.Dependent;
import net.statemesh.api.dependents.Dependents;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ClientErrors;

/** Gives {@link Dependents} the caller's view of a project. */
public final class ProjectDependents {
    private ProjectDependents() {}

    /** For deciding on a change. A lookup throws if the caller may not list a kind that it needs. */
    public static Dependents read(ApiClient api, String project) {
        return of(project, api::list);
    }

    /** For display only. A kind counts as absent if the caller may not list it. */
    public static Dependents visible(ApiClient api, String project) {
        return of(project, api::listIfAllowed);
    }

    private static Dependents of(String project, Function<String, List<JsonNode>> list) {
        return new Dependents(kind -> {
            try {
                return list.apply(kind.path(ApiPaths.encode(project)));
            } catch (StateMeshException e) {
                // An older cluster lacks some kinds.
                if (kind != Dependent.Kind.APPLICATION
                        && List.of(ClientErrors.NOT_FOUND, ClientErrors.NOT_INSTALLED)
                                .contains(e.code())) {
                    return List.of();
                }
                throw e;
            }
        });
    }
}
