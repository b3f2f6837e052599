// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.operation.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import net.statemesh.api.access.ProjectRole;
import net.statemesh.api.access.UserNames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.project.NameReuse;
import net.statemesh.cli.access.Members;
import net.statemesh.cli.access.UserObjects;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.client.SelfReviews;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.operation.OperationPlan;
import net.statemesh.machine.Json;

/** Plans the replacement of a project's primary owner, which only an administrator may make. */
public record PrimaryOwner(ApiClient api, String project) {
    private static final int MAX_NAME_LENGTH = 253;

    /**
     * The result is the Project.
     *
     * @param settings further fields of the Project's spec, which are written together with the owner
     */
    public Operation<JsonNode> replace(String owner, ObjectNode settings) {
        requireAllowed(owner);
        String previous = api.get(ApiPaths.project(project)).at("/spec/owner").asText();
        OperationPlan.Builder plan = OperationPlan.asking("Make '" + owner + "' the primary owner?");
        boolean isAwaited = !previous.equals(owner) && isUnknown(owner);
        if (previous.equals(owner)) {
            plan.stays("'" + owner + "' is already the primary owner.");
        } else {
            plan.changes("'" + owner + "' becomes the primary owner of the project '" + project + "'.");
            if (isAwaited) {
                warning(owner).ifPresent(plan::changes);
            }
            plan.stays("The applications, their data and the other members stay.");
            describeLosses(plan, UserNames.canonical(previous), UserNames.canonical(owner));
        }
        ObjectNode patch = Json.object().set("spec", settings.deepCopy().put("owner", owner));
        return new Operation<>(plan.build(), _ -> {
            JsonNode written = api.mergePatch(ApiPaths.project(project), patch);
            if (isAwaited) {
                await(owner);
            }
            return written;
        });
    }

    /** Call this for a new project. If the zone has no such user yet, it lets the next one have it, and says so. */
    public Optional<String> awaitIfUnknown(String owner) {
        if (!isUnknown(owner)) {
            return Optional.empty();
        }
        await(owner);
        return warning(owner);
    }

    private void describeLosses(OperationPlan.Builder plan, String previous, String owner) {
        LostAccess lost = new LostAccess(api, project, plan);
        if (!previous.isEmpty() && !previous.equals(owner)) {
            Optional<ProjectRole> kept = new Members(api, project)
                    .all().stream()
                            .filter(member -> !member.primary() && member.user().equals(previous))
                            .map(Members.Member::role)
                            .findFirst();
            plan.changes("'" + previous + "' "
                    + kept.map(role -> "stays a member with the role " + role.word() + ".")
                            .orElse("loses all access to the project."));
            lost.ofRole(previous, ProjectRole.OWNER, kept.orElse(ProjectRole.VIEWER));
        }
        lost.funds().ifPresent(funds -> {
            if (funds.account().path("webhook").asBoolean()) {
                plan.stops("The webhook for billing warnings is removed.");
            }
            if (PayerChanges.isLinked(funds)) {
                PayerChanges.endLink(plan, funds);
            }
        });
    }

    private void requireAllowed(String owner) {
        if (!new SelfReviews(api).may("patch", "projects", "", "")) {
            throw new StateMeshException(
                    ClientErrors.FORBIDDEN,
                    "Only the zone administrator may replace the primary owner of a project.",
                    "ask the zone administrator");
        }
        if (owner.isBlank() || owner.length() > MAX_NAME_LENGTH) {
            throw new StateMeshException(
                    ClientErrors.INVALID,
                    "The owner is '" + owner + "', but must be a user name or a wallet address of 1 to "
                            + MAX_NAME_LENGTH + " characters.",
                    "ask the person for the name that the console shows them");
        }
    }

    /** An unknown name is not an error, because it can be that of a certificate or of a user who is added later. */
    private boolean isUnknown(String owner) {
        return ClientErrors.unlessForbidden(
                () -> api.list(UserObjects.ACCOUNTS).stream()
                        .noneMatch(
                                account -> account.at("/metadata/name").asText().equals(UserNames.canonical(owner))),
                false);
    }

    /** A wallet becomes a user when it first signs in. */
    private static Optional<String> warning(String owner) {
        return !UserNames.isWallet(owner)
                ? Optional.of("The zone has no user '" + owner
                        + "' yet, so check the spelling. The next user with that name gets the project.")
                : Optional.empty();
    }

    private void await(String owner) {
        new NameReuse(api::list, api::mergePatch).await(project, owner);
    }
}
