// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.backup;

import static net.statemesh.launcher.backup.AccessObjects.isDeleted;
import static net.statemesh.launcher.backup.AccessObjects.name;
import static net.statemesh.launcher.backup.AccessObjects.namespace;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.access.ConsoleNames;
import net.statemesh.api.access.ProjectRole;
import net.statemesh.api.access.SignInSetting;
import net.statemesh.api.access.SignInSettings;
import net.statemesh.api.access.UserNames;
import net.statemesh.cli.client.TokenAccounts;

/**
 * Decides which access of a backup stays: only that which the zone's newer API store still has. Without that store,
 * any of it may have been revoked, so none stays. Projects then keep their primary owner, who has no access until the
 * administrator adds or unblocks the user. Pure.
 */
final class AccessReview {
    private final AccessObjects backup;
    private final Optional<AccessObjects> newer;
    private final List<Change> changes = new ArrayList<>();
    private final Set<String> users = new TreeSet<>();
    private final Set<String> blocked = new TreeSet<>();
    private final Set<String> members = new TreeSet<>();
    private final Set<String> deployTokens = new TreeSet<>();

    private record Change(AccessKind kind, ObjectNode object, boolean deletes) {}

    AccessReview(AccessObjects backup, Optional<AccessObjects> survivor) {
        this.backup = backup;
        newer = survivor.filter(other -> other.origin().equals(backup.origin()));
        for (AccessKind kind : AccessKind.values()) {
            switch (kind) {
                case SIGN_IN -> reviewSignIn();
                case PROJECT -> backup.all(kind).forEach(this::reviewProject);
                case ROLE_BINDING, CLUSTER_ROLE_BINDING ->
                    backup.all(kind).forEach(binding -> reviewBinding(kind, binding));
                case LOGIN_OR_INVITATION, TOKEN_SECRET -> unconfirmed(kind).forEach(secret -> delete(kind, secret));
                case ACCOUNT -> unconfirmed(kind).forEach(this::endAccount);
            }
        }
    }

    /** It can be repeated after a failure. */
    void applyTo(AccessObjects.Store store) throws IOException {
        for (Change change : changes) {
            if (change.deletes) {
                store.delete(change.kind, change.object);
            } else {
                store.put(change.kind, change.object);
            }
        }
    }

    EndedAccess result() {
        return new EndedAccess(
                newer.isPresent(),
                List.copyOf(users),
                List.copyOf(blocked),
                List.copyOf(members),
                List.copyOf(deployTokens));
    }

    private Stream<ObjectNode> unconfirmed(AccessKind kind) {
        return backup.all(kind).stream()
                .filter(object ->
                        newer.flatMap(store -> store.same(kind, object)).isEmpty());
    }

    /** Deleting their accounts would not stop these users, because they can sign in again. */
    private void reviewSignIn() {
        List<String> before = blockedIn(backup).toList();
        newer.map(AccessReview::blockedIn)
                .orElseGet(this::usersWhoSignIn)
                .filter(name -> !before.contains(name))
                .forEach(blocked::add);
        if (!blocked.isEmpty()) {
            ObjectNode settings = backup.all(AccessKind.SIGN_IN).stream()
                    .findAny()
                    .map(ObjectNode::deepCopy)
                    .orElseGet(() -> TokenAccounts.object("v1", "ConfigMap", SignInSettings.NAME));
            settings.withObject("/metadata").put("namespace", UserNames.NAMESPACE);
            settings.withObject("/data")
                    .put(
                            SignInSetting.BLOCKED.key(),
                            Stream.concat(before.stream(), blocked.stream()).collect(Collectors.joining(",")));
            put(AccessKind.SIGN_IN, settings);
        }
    }

    private static Stream<String> blockedIn(AccessObjects store) {
        return store.all(AccessKind.SIGN_IN).stream()
                .flatMap(settings -> Stream.of(settings.path("data")
                        .path(SignInSetting.BLOCKED.key())
                        .asText()
                        .split(",", -1)))
                .filter(name -> !name.isEmpty());
    }

    private Stream<String> usersWhoSignIn() {
        return Stream.concat(
                backup.all(AccessKind.ACCOUNT).stream()
                        .filter(account -> isUser(account)
                                && (account.at("/metadata/labels").has(ConsoleNames.SUBJECT_LABEL)
                                        || UserNames.isWallet(name(account))))
                        .map(AccessObjects::name),
                backup.all(AccessKind.PROJECT).stream().map(AccessReview::owner).filter(UserNames::isWallet));
    }

    /** A project that was deleted after the backup returns without an owner, because its last one is unknown. */
    private void reviewProject(ObjectNode project) {
        if (newer.isEmpty() || isDeleted(project)) {
            return;
        }
        Optional<ObjectNode> later = newer.get().same(AccessKind.PROJECT, project);
        ObjectNode next = project.deepCopy();
        String owner = later.map(AccessReview::owner).orElse("");
        if (!owner.equals(owner(project))) {
            if (owner.isEmpty()) {
                next.withObject("/spec").remove("owner");
            } else {
                next.withObject("/spec").put("owner", owner);
            }
            if (!owner(project).isEmpty()) {
                members.add(name(project) + "/" + owner(project));
            }
        }
        later.map(found -> found.at("/spec/suspension"))
                .filter(JsonNode::isObject)
                .ifPresent(suspension -> next.withObject("/spec").set("suspension", suspension));
        if (!next.equals(project)) {
            put(AccessKind.PROJECT, next);
        }
    }

    /** The master binds the primary owners again. */
    private void reviewBinding(AccessKind kind, ObjectNode binding) {
        Set<String> confirmed = newer
                .flatMap(store -> store.namesake(kind, binding))
                .filter(later -> later.path("roleRef").equals(binding.path("roleRef")))
                .stream()
                .flatMap(later -> later.path("subjects").valueStream())
                .flatMap(subject -> userOf(subject).stream())
                .collect(Collectors.toSet());
        List<JsonNode> kept = binding.path("subjects")
                .valueStream()
                .filter(subject -> userOf(subject).map(confirmed::contains).orElse(true))
                .toList();
        if (kept.size() == binding.path("subjects").size()) {
            return;
        }
        String member =
                binding.at("/metadata/labels").path(ProjectRole.MEMBER_LABEL).asText();
        if (!member.isEmpty()) {
            members.add(namespace(binding) + "/" + member);
        }
        if (kept.isEmpty() || !member.isEmpty()) {
            delete(kind, binding);
        } else {
            ObjectNode next = binding.deepCopy();
            next.putArray("subjects").addAll(kept);
            put(kind, next);
        }
    }

    private static Optional<String> userOf(JsonNode subject) {
        String name = subject.path("name").asText();
        return switch (subject.path("kind").asText()) {
            case "ServiceAccount" ->
                Optional.of(name).filter(_ -> subject.path("namespace").asText().equals(UserNames.NAMESPACE));
            case "User" -> UserNames.userOf(name);
            default -> Optional.empty();
        };
    }

    /** A member can issue tokens for any account of a project. Workloads may need it, so it only gets a new UID. */
    private void endAccount(ObjectNode account) {
        ObjectNode project = TokenAccounts.object("", "", namespace(account));
        if (isUser(account)) {
            users.add(name(account));
            delete(AccessKind.ACCOUNT, account);
        } else if (backup.namesake(AccessKind.PROJECT, project).isPresent()) {
            delete(AccessKind.ACCOUNT, account);
            if (name(account).startsWith(UserNames.DEPLOY_TOKEN_PREFIX)) {
                deployTokens.add(
                        namespace(account) + "/" + name(account).substring(UserNames.DEPLOY_TOKEN_PREFIX.length()));
            } else if (!isDeleted(account)) {
                ObjectNode copy = account.deepCopy().put("apiVersion", "v1").put("kind", "ServiceAccount");
                copy.withObject("/metadata").retain("namespace", "name", "labels", "annotations", "ownerReferences");
                put(AccessKind.ACCOUNT, copy);
            }
        }
    }

    private static boolean isUser(JsonNode account) {
        return namespace(account).equals(UserNames.NAMESPACE) && !name(account).equals("default");
    }

    private static String owner(JsonNode project) {
        return UserNames.canonical(project.at("/spec/owner").asText());
    }

    private void put(AccessKind kind, ObjectNode object) {
        changes.add(new Change(kind, object, false));
    }

    private void delete(AccessKind kind, ObjectNode object) {
        changes.add(new Change(kind, object, true));
    }
}
