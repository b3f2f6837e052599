// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.backup;

import static net.statemesh.launcher.backup.AccessObjects.isDeleted;
import static net.statemesh.launcher.backup.AccessObjects.name;
import static net.statemesh.launcher.backup.AccessObjects.namespace;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
 * administrator adds or unblocks the user. It does no I/O.
 */
final class AccessReview {
    private static final int SECRET_BYTES = 20;
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final Pattern ACCOUNTS = Pattern.compile("system:serviceaccounts?:([^:]+)(?::.+)?");
    private static final Set<String> EVERYONE =
            Set.of("system:serviceaccounts", "system:authenticated", "system:unauthenticated");

    private final AccessObjects backup;
    private final Optional<AccessObjects> newer;
    private final List<Change> changes = new ArrayList<>();
    private final Set<String> users = new TreeSet<>();
    private final Set<String> blocked = new TreeSet<>();
    private final Set<String> members = new TreeSet<>();
    private final Set<String> deployTokens = new TreeSet<>();
    private final Set<String> credentials = new TreeSet<>();
    private final Set<String> grants = new TreeSet<>();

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
                case IMAGE_ROLE -> backup.all(kind).forEach(this::reviewImageRole);
                case BUCKET -> backup.all(kind).forEach(bucket -> reviewStore(kind, bucket, "publicRead"));
                case DATABASE -> backup.all(kind).forEach(database -> reviewStore(kind, database, "publicAccess"));
                case APPLICATION, VIRTUAL_MACHINE -> backup.all(kind).forEach(workload -> reviewPeers(kind, workload));
                case SECRET -> backup.all(AccessKind.PROJECT).forEach(project -> reviewCredentials(name(project)));
                case FILE_SYSTEM, CLAIM, POD -> {}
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
                List.copyOf(deployTokens),
                List.copyOf(credentials),
                List.copyOf(grants));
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
                .flatMap(subject -> grantee(binding, subject).stream())
                .collect(Collectors.toSet());
        List<JsonNode> kept = binding.path("subjects")
                .valueStream()
                .filter(subject ->
                        grantee(binding, subject).map(confirmed::contains).orElse(true))
                .toList();
        if (kept.size() == binding.path("subjects").size()) {
            return;
        }
        String member =
                binding.at("/metadata/labels").path(ProjectRole.MEMBER_LABEL).asText();
        if (!member.isEmpty()) {
            members.add(namespace(binding) + "/" + member);
        } else if (isProject(namespace(binding))) {
            endGrant(kind, binding);
        }
        if (kept.isEmpty() || !member.isEmpty()) {
            delete(kind, binding);
        } else {
            ObjectNode next = binding.deepCopy();
            next.putArray("subjects").addAll(kept);
            put(kind, next);
        }
    }

    /** Returns the user or the outsider that a subject names. The zone's components and the project's accounts are neither. */
    private Optional<String> grantee(JsonNode binding, JsonNode subject) {
        String name = subject.path("kind").asText().equals("ServiceAccount")
                ? "system:serviceaccount:" + subject.path("namespace").asText() + ":"
                        + subject.path("name").asText()
                : subject.path("name").asText();
        Matcher accounts = ACCOUNTS.matcher(name);
        String home = accounts.matches() ? accounts.group(1) : "";
        boolean isOutsider = isProject(namespace(binding))
                && !home.equals(namespace(binding))
                && (EVERYONE.contains(name) || home.equals(UserNames.NAMESPACE) || isProject(home));
        return userOf(subject).or(() -> Optional.of(name).filter(_ -> isOutsider));
    }

    /** A role can lose a repository while its bindings stay. Without the newer store, those bindings end. */
    private void reviewImageRole(ObjectNode role) {
        if (newer.isEmpty() || !isProject(namespace(role))) {
            return;
        }
        Optional<ObjectNode> later = newer.get().namesake(AccessKind.IMAGE_ROLE, role);
        if (later.isEmpty()) {
            delete(AccessKind.IMAGE_ROLE, role);
        } else if (!later.get().path("rules").equals(role.path("rules"))) {
            put(AccessKind.IMAGE_ROLE, role.deepCopy().set("rules", later.get().path("rules")));
        }
    }

    /** @param publicField the field of the spec that opens the store to the public */
    private void reviewStore(AccessKind kind, ObjectNode store, String publicField) {
        JsonNode later = laterSpec(kind, store);
        ObjectNode next = store.deepCopy();
        if (store.path("spec").path(publicField).asBoolean()
                && !later.path(publicField).asBoolean()) {
            next.withObject("/spec").put(publicField, false);
            endGrant(kind, store);
        }
        // The logins come from the newer store, and another nonce would rotate them again.
        for (String field : List.of("passwordNonce", "keepOldPasswordSeconds")) {
            if (later.has(field)) {
                next.withObject("/spec").set(field, later.path(field));
            }
        }
        changeSpec(kind, store, next);
    }

    private void reviewPeers(AccessKind kind, ObjectNode workload) {
        List<JsonNode> confirmed =
                laterSpec(kind, workload).at("/access/from").valueStream().toList();
        JsonNode peers = workload.at("/spec/access/from");
        List<JsonNode> kept = peers.valueStream()
                .filter(peer -> !peer.asText().contains("/")
                        || peer.asText().startsWith(namespace(workload) + "/")
                        || confirmed.contains(peer))
                .toList();
        if (kept.size() < peers.size()) {
            ObjectNode next = workload.deepCopy();
            next.withObject("/spec/access").putArray("from").addAll(kept);
            endGrant(kind, workload);
            changeSpec(kind, workload, next);
        }
    }

    private void reviewCredentials(String project) {
        CredentialReview review = new CredentialReview(project, backup, newer, AccessReview::newSecret);
        review.secrets().forEach(secret -> put(AccessKind.SECRET, secret));
        review.stalePods().forEach(pod -> delete(AccessKind.POD, pod));
        review.renewed().forEach(secret -> credentials.add(project + "/" + secret));
    }

    private static String newSecret() {
        byte[] bytes = new byte[SECRET_BYTES];
        RANDOM.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    private JsonNode laterSpec(AccessKind kind, JsonNode object) {
        return newer.flatMap(store -> store.same(kind, object))
                .map(later -> later.path("spec"))
                .orElse(MissingNode.getInstance());
    }

    /** Controllers skip a generation that they have observed, and a store's file does not count them itself. */
    private void changeSpec(AccessKind kind, ObjectNode before, ObjectNode next) {
        if (!next.equals(before)) {
            next.withObject("/metadata")
                    .put("generation", before.at("/metadata/generation").asLong() + 1);
            put(kind, next);
        }
    }

    private void endGrant(AccessKind kind, JsonNode object) {
        grants.add(namespace(object) + "/" + kind.plural() + "/" + name(object));
    }

    private boolean isProject(String namespace) {
        return backup.named(AccessKind.PROJECT, "", namespace).isPresent();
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
