// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.login;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.access.LoginErrors;
import net.statemesh.api.access.ProjectRole;
import net.statemesh.api.access.SignInSetting;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.access.Logins;
import net.statemesh.cli.access.Members;
import net.statemesh.cli.access.Secrets;
import net.statemesh.cli.access.UserObjects;
import net.statemesh.cli.access.Users;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.client.TokenAccounts;
import net.statemesh.console.http.ConsoleErrors;
import net.statemesh.console.http.Json;
import net.statemesh.console.zone.Changes;
import net.statemesh.console.zone.ZoneAccess;

/**
 * Links that make one person a member of a project. Each is a Secret in the users' namespace, which no member can
 * write, and is named after the digest of its code.
 */
public record Invitations(ZoneAccess zone, InstantSource clock) {
    public static final int MAX_DAYS = 30;
    static final int MAX_PER_PROJECT = 20;

    private static final int CODE_BYTES = 24;
    private static final String PREFIX = "invitation-";
    private static final String PROJECT = ApiGroup.GROUP + "/invitation-to";
    private static final String INVITER = ApiGroup.GROUP + "/inviter";
    private static final String OWNERSHIP = ApiGroup.GROUP + "/ownership";
    private static final String ROLE = ApiGroup.GROUP + "/role";

    private record Invitation(
            String id, String project, ProjectRole role, String inviter, String ownership, Instant expires) {
        static Invitation of(JsonNode secret) {
            JsonNode notes = secret.at("/metadata/annotations");
            return new Invitation(
                    secret.at("/metadata/name").asText().substring(PREFIX.length()),
                    secret.at("/metadata/labels").path(PROJECT).asText(),
                    ProjectRole.ofWord(notes.path(ROLE).asText()).orElseThrow(),
                    notes.path(INVITER).asText(),
                    notes.path(OWNERSHIP).asText(),
                    Instant.parse(notes.path(Logins.EXPIRES).asText()));
        }

        ObjectNode document() {
            return Json.object()
                    .put("id", id)
                    .put("project", project)
                    .put("role", role.word())
                    .put("inviter", inviter)
                    .put("expires", expires.toString());
        }
    }

    /** Returns the invitation with its link, which cannot be shown again. */
    public ObjectNode create(Caller caller, String project, ProjectRole role, Duration valid) {
        if (caller.administrator()) {
            throw LoginErrors.error(
                    ConsoleErrors.FORBIDDEN,
                    "An invitation needs an owner of the project as its sender.",
                    "add the member by name");
        }
        String ownership = requireOwner(caller, project);
        String code = Secrets.random(CODE_BYTES);
        ObjectNode secret = TokenAccounts.object("v1", "Secret", PREFIX + Secrets.digest(code));
        secret.withObject("/metadata/labels").put(PROJECT, project).put(Logins.EXPIRES, "true");
        secret.withObject("/metadata/annotations")
                .put(ROLE, role.word())
                .put(INVITER, caller.name())
                .put(OWNERSHIP, ownership)
                .put(Logins.EXPIRES, clock.instant().plus(valid).toString());
        stored(project).stream().filter(each -> !isValid(each)).forEach(this::delete);
        Changes.complete(() -> Changes.createWithinLimit(zone.own(), UserObjects.SECRETS, secret, more -> {
            if (stored(project).size() + more > MAX_PER_PROJECT) {
                throw LoginErrors.error(
                        LoginErrors.LIMIT,
                        "Project '" + project + "' already has " + MAX_PER_PROJECT
                                + " invitations, which is the limit.",
                        "revoke one of them");
            }
        }));
        return Invitation.of(secret)
                .document()
                .put("url", zone.origin() + "/#/join/" + project + "?invitation=" + code);
    }

    public ObjectNode list(Caller caller, String project) {
        return Json.items(managedBy(caller, project)
                .filter(this::isValid)
                .sorted(Comparator.comparing(Invitation::expires))
                .map(Invitation::document));
    }

    /** Returns the role that the invitation offered. */
    public ProjectRole revoke(Caller caller, String project, String id) {
        return managedBy(caller, project)
                .filter(each -> each.id.equals(id))
                .findAny()
                .filter(this::delete)
                .orElseThrow(Invitations::invalid)
                .role;
    }

    public ObjectNode show(String code) {
        return require(code).document();
    }

    /** Adds the member with the inviter's permissions, so that the API server has the last word and audits the change. */
    public ObjectNode accept(String code, String user) {
        Invitation invitation = require(code);
        Changes.complete(() -> {
            try (ApiClient api = zone.as(invitation.inviter, tokenOf(invitation.inviter))) {
                Members members = new Members(api, invitation.project);
                if (Users.isReserved(user)
                        || members.all().stream()
                                .anyMatch(member -> member.user().equals(user))) {
                    throw LoginErrors.error(
                            ClientErrors.CONFLICT, "You already have access to project '" + invitation.project + "'.");
                }
                // Only one of several concurrent deletions succeeds.
                if (!delete(invitation)) {
                    throw invalid();
                }
                members.set(user, invitation.role);
            }
        });
        return invitation.document();
    }

    private Invitation require(String code) {
        return zone.own()
                .find(path(Secrets.digest(code)))
                .map(Invitation::of)
                .filter(this::isValid)
                .orElseThrow(Invitations::invalid);
    }

    private boolean isValid(Invitation invitation) {
        return invitation.expires.isAfter(clock.instant())
                && !UserObjects.settings(zone.own())
                        .names(SignInSetting.BLOCKED)
                        .contains(invitation.inviter)
                && ownership(invitation.inviter, invitation.project).equals(Optional.of(invitation.ownership));
    }

    private Stream<Invitation> managedBy(Caller caller, String project) {
        if (!caller.administrator()) {
            var _ = requireOwner(caller, project);
        }
        return stored(project).stream();
    }

    private String requireOwner(Caller caller, String project) {
        return ownership(caller.name(), project)
                .orElseThrow(() ->
                        LoginErrors.error(ConsoleErrors.FORBIDDEN, "Only a project's owners manage its invitations."));
    }

    /**
     * Returns the UIDs of the user and of the object that makes them an owner. A later user, project or membership of the
     * same name therefore revives no invitation.
     */
    private Optional<String> ownership(String user, String project) {
        ApiClient api = zone.own();
        return api.list(ApiPaths.projects() + "?fieldSelector=" + ApiPaths.encode("metadata.name=" + project)).stream()
                .findAny()
                .flatMap(found -> Members.isPrimaryOwner(user, found)
                        ? Optional.of(found)
                        : new Members(api, project).ownerBinding(user))
                .flatMap(grant -> api.find(UserObjects.ACCOUNTS + "/" + user)
                        .map(account -> account.at("/metadata/uid").asText() + " "
                                + grant.at("/metadata/uid").asText()));
    }

    private String tokenOf(String user) {
        ObjectNode request = TokenAccounts.object("authentication.k8s.io/v1", "TokenRequest", user);
        request.putObject("spec").put("expirationSeconds", Logins.SHORTEST.toSeconds());
        return zone.own()
                .create(UserObjects.ACCOUNTS + "/" + user + "/token", request)
                .at("/status/token")
                .asText();
    }

    private List<Invitation> stored(String project) {
        return zone
                .own()
                .list(UserObjects.SECRETS + "?labelSelector=" + ApiPaths.encode(PROJECT + "=" + project))
                .stream()
                .map(Invitation::of)
                .toList();
    }

    private boolean delete(Invitation invitation) {
        return UserObjects.delete(zone.own(), path(invitation.id));
    }

    private static String path(String id) {
        return UserObjects.SECRETS + "/" + PREFIX + id;
    }

    private static StateMeshException invalid() {
        return LoginErrors.error(
                ConsoleErrors.NOT_FOUND,
                "This invitation was used or revoked, has expired, or its sender is no longer an owner.",
                "ask an owner of the project for a new link");
    }
}
