// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.operation.access;

import java.util.Optional;
import net.statemesh.api.access.ProjectRole;
import net.statemesh.api.access.UserNames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.access.Members;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.client.SelfReviews;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.operation.OperationPlan;

/** Plans the changes of a project's members. The result of each operation is the member's user name. */
public record MemberChanges(ApiClient api, String project) {
    /** Like {@link #setRole}, but refuses a user who is already a member. */
    public Operation<String> add(String name, ProjectRole role) {
        members().check(name).ifPresent(present -> {
            throw new StateMeshException(
                    ClientErrors.CONFLICT,
                    "'" + UserNames.canonical(name) + "' is already a member, with the role " + present.word() + ".",
                    "change the role of that member instead");
        });
        return setRole(name, role);
    }

    /** Changes a member's role, or adds the user. */
    public Operation<String> setRole(String name, ProjectRole role) {
        String user = UserNames.canonical(name);
        Optional<ProjectRole> present = members().check(name);
        requireOwner();
        OperationPlan.Builder plan = OperationPlan.asking("Give '" + user + "' the role " + role.word() + "?");
        if (present.isEmpty()) {
            plan.changes("'" + user + "' becomes a member with the role " + role.word() + ", and " + abilities(role));
        } else if (present.get() == role) {
            plan.stays("'" + user + "' already has the role " + role.word() + ".");
        } else {
            plan.changes("The role of '" + user + "' changes from "
                    + present.get().word() + " to " + role.word() + ", which " + abilities(role));
            new LostAccess(api, project, plan).ofRole(user, present.get(), role);
        }
        return new Operation<>(plan.build(), listener -> {
            members().set(user, role);
            listener.done(user + " has the role " + role.word() + " in project " + project);
            return user;
        });
    }

    /**
     * Removes a member, who may be the caller.
     *
     * @param leave removes the caller through the console, because only an owner may delete a role binding
     */
    public Operation<String> remove(String name, Runnable leave) {
        String user = UserNames.canonical(name);
        ProjectRole role = members().require(name);
        SelfReviews reviews = new SelfReviews(api);
        boolean isCaller = reviews.name().equals(user);
        if (!isCaller) {
            requireOwner();
        }
        Runnable removal = isCaller && !reviews.mayGrantRoles(project)
                ? leave
                : () -> members().remove(user);
        OperationPlan.Builder plan = OperationPlan.asking(
                        isCaller ? "Leave the project '" + project + "'?" : "Remove '" + user + "' from the project?")
                .changes((isCaller ? "You lose" : "'" + user + "' loses") + " the role " + role.word()
                        + " and all access to the project '" + project + "'.")
                .stays("The applications and data that '" + user + "' created stay in the project.");
        LostAccess lost = new LostAccess(api, project, plan);
        lost.ofRole(user, role, ProjectRole.VIEWER);
        lost.funds()
                .filter(funds -> funds.account().path("linkedBy").asText().equals(user))
                .ifPresent(funds -> PayerChanges.endLink(plan, funds));
        return new Operation<>(plan.build(), listener -> {
            removal.run();
            listener.done(isCaller ? "left  project " + project : "removed  " + user + " from project " + project);
            return user;
        });
    }

    private static String abilities(ProjectRole role) {
        return switch (role) {
            case OWNER -> "can deploy, read Secrets, and manage members, deploy tokens and billing.";
            case DEVELOPER -> "can deploy, delete data and read Secrets.";
            case VIEWER -> "can read everything except Secrets.";
        };
    }

    private void requireOwner() {
        if (!new SelfReviews(api).mayGrantRoles(project)) {
            throw new StateMeshException(
                    ClientErrors.FORBIDDEN,
                    "Only an owner may change the members of the project '" + project + "'.",
                    "ask an owner of the project");
        }
    }

    private Members members() {
        return new Members(api, project);
    }
}
