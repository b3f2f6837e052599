// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.operation.access;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.Annotations;
import net.statemesh.api.access.ProjectRole;
import net.statemesh.api.access.UserNames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.access.CreatedAccounts;
import net.statemesh.cli.application.Sources;
import net.statemesh.cli.billing.ProjectFunds;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.SelfReviews;
import net.statemesh.cli.operation.OperationPlan;

/** Adds to a plan what the zone ends when a user loses a role. */
record LostAccess(ApiClient api, String project, OperationPlan.Builder plan) {
    /** @param next the user's role afterwards. Losing a membership ends as much as becoming a viewer. */
    void ofRole(String user, ProjectRole present, ProjectRole next) {
        if (present == ProjectRole.OWNER && next != ProjectRole.OWNER) {
            tokens(user);
        }
        if (present != ProjectRole.VIEWER && next == ProjectRole.VIEWER) {
            connections(user);
            plan.stays("The Secrets that '" + user + "' knew stay valid until you change them.");
        }
    }

    /** Returns the project's account. A change of access must be possible while the billing service is down. */
    Optional<ProjectFunds> funds() {
        try {
            return ProjectFunds.read(api, project);
        } catch (StateMeshException _) {
            plan.stops(
                    "The project may lose the wallet that pays for it, and be paused. Its account cannot be read now.");
            return Optional.empty();
        }
    }

    private void tokens(String user) {
        List<JsonNode> accounts =
                api.listIfAllowed("/api/v1/namespaces/" + ApiPaths.encode(project) + "/serviceaccounts");
        for (JsonNode token :
                accounts.stream().filter(CreatedAccounts::isDeployToken).toList()) {
            String name = name(token).substring(UserNames.DEPLOY_TOKEN_PREFIX.length());
            if (isBy(token, user)) {
                plan.stops("The deploy token '" + name + "' is deleted, because '" + user + "' created it.");
            } else if (author(token).isEmpty()) {
                plan.stays("The deploy token '" + name + "' keeps working, because its creator is not known.");
            }
        }
    }

    private void connections(String user) {
        if (new SelfReviews(api).may("list", "sources", project, "")) {
            api.findPath(Sources.path(project)).stream()
                    .flatMap(list -> list.path("items").valueStream())
                    .filter(source ->
                            isBy(source, user) && !source.at("/spec/suspended").asBoolean())
                    .forEach(source -> plan.stops("The Git connection of '" + name(source)
                            + "' is suspended, and deploys nothing until it is confirmed."));
        }
    }

    private static boolean isBy(JsonNode object, String user) {
        return UserNames.userOf(author(object)).equals(Optional.of(user));
    }

    private static String author(JsonNode object) {
        return object.at("/metadata/annotations").path(Annotations.AUTHOR).asText();
    }

    private static String name(JsonNode object) {
        return object.at("/metadata/name").asText();
    }
}
