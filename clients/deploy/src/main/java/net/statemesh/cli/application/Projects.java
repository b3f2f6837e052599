// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.application;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.SystemNames;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.project.DeletedProjects;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiObjects;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.client.SelfReviews;
import net.statemesh.cli.text.Nearest;
import org.jspecify.annotations.Nullable;

/** Finds the projects that the caller can see. */
public final class Projects {
    /** There is no such project. */
    public static final ErrorCode UNKNOWN = new ErrorCode("SM-PROJECT-003", ErrorKind.USER);

    /** The zone's administrator has suspended the project. */
    public static final ErrorCode SUSPENDED = new ErrorCode("SM-PROJECT-004", ErrorKind.USER);

    /** A deleted project of another owner had the name. */
    public static final ErrorCode RETIRED = new ErrorCode("SM-PROJECT-005", ErrorKind.USER);

    private Projects() {}

    /** Throws, suggesting a similar name, if the project does not exist. */
    public static void require(ApiClient api, String name) {
        if (!exists(api, name)) {
            throw unknown(api, name);
        }
    }

    /** Returns all projects for an administrator, and for other users those that they may get by name. */
    public static List<JsonNode> visible(ApiClient api) {
        SelfReviews self = new SelfReviews(api);
        return self.may("list", "projects", "", "")
                ? api.list(ApiPaths.projects())
                : self.readable(ApiPaths.projects(), SystemNames.NAMESPACE);
    }

    /** The names of the {@link #visible} projects, sorted. */
    public static List<String> names(ApiClient api) {
        return visible(api).stream()
                .map(project -> project.at("/metadata/name").asText())
                .sorted()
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

    /** Only administrators and the console can read the record. It is empty for others. */
    public static DeletedProjects deleted(ApiClient api) {
        return new DeletedProjects(
                ClientErrors.unlessForbidden(() -> api.find(DeletedProjects.PATH), Optional.<JsonNode>empty())
                        .map(map -> ApiObjects.texts(map.path("data")))
                        .orElse(Map.of()));
    }

    public static void requireNotRetired(ApiClient api, String name, @Nullable String owner) {
        if (deleted(api).isRetired(name, owner)) {
            throw new StateMeshException(
                    RETIRED,
                    "The name '" + name + "' belonged to a deleted project of another owner.",
                    List.of(
                            "a new project would inherit its cached images, its metrics and the access that other projects gave it"),
                    List.of("choose another name", "statemesh projects create " + name + " --reuse-name"));
        }
    }

    public static StateMeshException unknown(ApiClient api, String name) {
        return new StateMeshException(
                UNKNOWN,
                "There is no project '" + name + "'.",
                Nearest.didYouMean(name, names(api)),
                List.of("statemesh projects list", "statemesh projects create " + name));
    }
}
