// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.projects;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import net.statemesh.api.SystemNames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.client.SelfReviews;
import net.statemesh.cli.text.Nearest;

/** Whether a project is there. */
public final class ProjectLookup {
    private ProjectLookup() {}

    /** Throws an error with the nearest name where there is no such project. */
    public static void require(ApiClient api, String name) {
        if (!exists(api, name)) {
            throw unknown(api, name);
        }
    }

    /** All projects for an administrator; for other users, the projects that they own. */
    public static List<JsonNode> visible(ApiClient api) {
        SelfReviews self = new SelfReviews(api);
        return self.may("list", "projects", "", "")
                ? api.list(ApiPaths.projects())
                : self.readable(ApiPaths.projects(), SystemNames.NAMESPACE);
    }

    /** The names of the {@link #visible} projects, sorted. */
    public static List<String> names(ApiClient api) {
        return visible(api).stream().map(ListProjects::name).sorted().toList();
    }

    /** The applications of all projects that the caller can see. */
    public static List<JsonNode> allApplications(ApiClient api) {
        return new SelfReviews(api).may("list", "applications", "", "")
                ? api.list(ApiPaths.allApplications())
                : names(api).stream()
                        .flatMap(project -> api.list(ApiPaths.applications(project)).stream())
                        .toList();
    }

    /** A user with a role binding in a project can read its applications, but not the Project itself. */
    private static boolean exists(ApiClient api, String name) {
        try {
            return api.find(ApiPaths.project(name)).isPresent();
        } catch (StateMeshException e) {
            if (!e.code().equals(ClientErrors.FORBIDDEN)) {
                throw e;
            }
            api.list(ApiPaths.applications(name));
            return true;
        }
    }

    static StateMeshException unknown(ApiClient api, String name) {
        return new StateMeshException(
                ProjectErrors.UNKNOWN,
                "There is no project '" + name + "'.",
                Nearest.didYouMean(name, names(api)),
                List.of("statemesh projects list", "statemesh projects create " + name));
    }
}
