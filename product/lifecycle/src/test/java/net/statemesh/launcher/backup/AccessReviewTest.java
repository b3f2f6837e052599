// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.authentication.TokenReviewBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Listable;
import io.fabric8.kubernetes.client.dsl.NonDeletingOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.SecretData;
import net.statemesh.api.SystemNames;
import net.statemesh.api.access.ProjectRole;
import net.statemesh.api.access.UserNames;
import net.statemesh.api.application.Application;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.bucket.BucketSecret;
import net.statemesh.api.database.Database;
import net.statemesh.api.project.Project;
import net.statemesh.api.project.Suspension;
import net.statemesh.api.volume.BackupAccess;
import net.statemesh.cli.access.Logins;
import net.statemesh.kube.embedded.store.StoreFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.role.RoleClient;
import net.statemesh.machine.FreePorts;
import net.statemesh.machine.Json;
import net.statemesh.machine.Parts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Backs up a real API server, revokes access, and restores the backup as each kind of zone does. */
class AccessReviewTest {
    private static final String KEY = BucketSecret.SECRET_ACCESS_KEY;
    private static final String WALLET = "0x" + "ab".repeat(20);
    private static final List<String> ACCOUNTS = List.of(
            "statemesh-users/alice",
            "statemesh-users/bob",
            "shop/deploy-token-ci",
            "shop/deploy-token-old",
            "shop/worker");

    private enum Way {
        FILE,
        API
    }

    @TempDir
    private Path root;

    private final Map<String, String> tokens = new HashMap<>();
    private ZoneFolder folder;
    private Path backup;
    private Parts running;
    private KubernetesClient client;

    @BeforeEach
    void backUpAndRevoke() throws IOException {
        folder = new ZoneFolder(root.resolve("zone"));
        start();
        for (String kind :
                List.of("projects", "buckets", "databases", "applications", "virtualmachines", "filesystems")) {
            client.load(Project.class.getResourceAsStream("/net/statemesh/api/crd/" + kind + ".yaml"))
                    .create();
        }
        for (String namespace : List.of(SystemNames.NAMESPACE, UserNames.NAMESPACE, "shop")) {
            create("v1", "Namespace", "/" + namespace, "", "");
        }
        create(ApiGroup.GROUP + "/" + ApiGroup.VERSION, "Project", "/shop", "", "spec: {owner: '" + WALLET + "'}");
        for (String account : ACCOUNTS) {
            create("v1", "ServiceAccount", account, "", "");
            String[] parts = account.split("/", -1);
            tokens.put(
                    account,
                    client.serviceAccounts()
                            .inNamespace(parts[0])
                            .withName(parts[1])
                            .tokenRequest()
                            .getStatus()
                            .getToken());
        }
        for (String secret : List.of("login-kept", "login-ended", "invitation-ended")) {
            create("v1", "Secret", "statemesh-users/" + secret, Logins.EXPIRES + ": 'true'", "");
        }
        for (String user : List.of("alice", "bob")) {
            create(
                    "rbac.authorization.k8s.io/v1",
                    "RoleBinding",
                    "shop/" + user,
                    ProjectRole.MEMBER_LABEL + ": " + user,
                    """
                    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: statemesh-project-owner}
                    subjects: [{kind: ServiceAccount, namespace: statemesh-users, name: %s}]
                    """.formatted(user));
        }
        backup = StoreFile.copy(folder.master(), Files.createDirectory(root.resolve("backup")));

        client.serviceAccounts()
                .inNamespace(UserNames.NAMESPACE)
                .withName("bob")
                .delete();
        create("v1", "ServiceAccount", "statemesh-users/bob", "", "");
        client.serviceAccounts()
                .inNamespace("shop")
                .withName("deploy-token-old")
                .delete();
        List.of("login-ended", "invitation-ended")
                .forEach(name -> client.secrets()
                        .inNamespace(UserNames.NAMESPACE)
                        .withName(name)
                        .delete());
        client.rbac().roleBindings().inNamespace("shop").withName("bob").delete();
        create("v1", "ConfigMap", "statemesh-users/sign-in", "", "data: {blocked: mallory}");
        project()
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"spec\": {\"owner\": \"carol\", \"suspension\": {\"reason\": \"Spam\"}}}");
    }

    @AfterEach
    void stop() {
        running.close();
    }

    @ParameterizedTest
    @EnumSource
    void onlyWhatTheNewerStoreStillHasStays(Way way) throws IOException {
        EndedAccess ended = restore(way, true);

        assertThat(ended)
                .isEqualTo(new EndedAccess(
                        true,
                        List.of("bob"),
                        List.of("mallory"),
                        List.of("shop/" + WALLET, "shop/bob"),
                        List.of("shop/old"),
                        List.of(),
                        List.of()));
        assertThat(ACCOUNTS)
                .filteredOn(this::authenticates)
                .containsExactly("statemesh-users/alice", "shop/deploy-token-ci", "shop/worker");
        assertThat(names(client.secrets().inNamespace(UserNames.NAMESPACE))).containsExactly("login-kept");
        assertThat(names(client.rbac().roleBindings().inNamespace("shop"))).containsExactly("alice");
        assertThat(project().get().getSpec().owner()).isEqualTo("carol");
        assertThat(Suspension.of(project().get())).isPresent();
        assertThat(blocked()).isEqualTo("mallory");
    }

    @ParameterizedTest
    @EnumSource
    void withoutItAllAccessEndsAndWorkloadsKeepTheirAccounts(Way way) throws IOException {
        assertThat(restore(way, false).compared()).isFalse();

        assertThat(ACCOUNTS).noneMatch(this::authenticates);
        assertThat(names(client.secrets().inNamespace(UserNames.NAMESPACE))).isEmpty();
        assertThat(names(client.rbac().roleBindings().inNamespace("shop"))).isEmpty();
        assertThat(names(client.serviceAccounts().inNamespace("shop")))
                .contains("worker")
                .doesNotContain("deploy-token-ci");
        assertThat(project().get().getSpec().owner()).isEqualTo(WALLET);
        assertThat(blocked()).isEqualTo(WALLET);
    }

    @ParameterizedTest
    @EnumSource
    void rotatedKeysAndEndedGrantsStaySo(Way way) throws IOException {
        backUpAndCloseStores();

        EndedAccess ended = restore(way, true);

        assertThat(ended.credentials()).containsExactly("shop/bucket.photos.reader");
        assertThat(ended.grants())
                .containsExactly("shop/applications/web", "shop/buckets/photos", "shop/rolebindings/images-for-blog");
        assertThat(entry("bucket.photos.default", KEY)).isEqualTo("rotated");
        assertThat(entry("bucket.photos.reader", KEY)).matches("[a-z0-9]{40}");
        assertThat(entry("database.main", "PASSWORD")).isEqualTo("second");
        assertThat(entry("database.main.server", "state.json")).isEqualTo(logins("second"));
        assertThat(spec("databases/main").path("passwordNonce").asText()).isEqualTo("2");
        assertThat(spec("databases/main").path("publicAccess").asBoolean()).isTrue();
        assertThat(spec("buckets/photos").path("publicRead").asBoolean()).isFalse();
        assertThat(spec("applications/web").at("/access/from")).hasToString("[\"worker\",\"blog/kept\"]");
        assertThat(names(client.rbac().roleBindings().inNamespace("shop"))).containsExactly("alice", "own");
    }

    @ParameterizedTest
    @EnumSource
    void withoutItCredentialsChangeInEveryCopyAndGrantsEnd(Way way) throws IOException {
        backUpAndCloseStores();

        EndedAccess ended = restore(way, false);

        String key = entry("bucket.photos.default", KEY);
        String password = entry("database.main", "PASSWORD");
        assertThat(List.of(key, password)).allMatch(value -> value.matches("[a-z0-9]{40}"));
        assertThat(entry(BackupAccess.SECRET, "folder"))
                .isEqualTo(Json.text(new BackupAccess("region", "id", key, "original")));
        assertThat(entry("database.main", "DATABASE_URL")).isEqualTo("postgres://app_a:" + password + "@db");
        assertThat(entry("database.main.server", "state.json")).isEqualTo(logins(password));
        assertThat(ended.credentials()).hasSize(3);
        assertThat(spec("databases/main").path("publicAccess").asBoolean()).isFalse();
        assertThat(spec("applications/web").at("/access/from")).hasToString("[\"worker\"]");
        assertThat(names(client.rbac().roleBindings().inNamespace("shop"))).containsExactly("own");
        assertThat(names(client.pods().inNamespace("shop"))).containsExactly("unrelated");
    }

    private void backUpAndCloseStores() throws IOException {
        String version = ApiGroup.GROUP + "/" + ApiGroup.VERSION;
        create(version, "Project", "/blog", "", "spec: {}");
        create(
                version,
                "Bucket",
                "shop/photos",
                "",
                "spec: {publicRead: true, keys: [{name: default}, {name: reader}]}");
        create(version, "Database", "shop/main", "", "spec: {publicAccess: true}");
        create(
                version,
                "Application",
                "shop/web",
                "",
                "spec: {containers: [{name: web, image: web}], access: {from: [worker, blog/kept, blog/ended]}}");
        Map.of("user", "database.main", "unrelated", "other").forEach((pod, secret) -> {
            create(
                    "v1",
                    "Pod",
                    "shop/" + pod,
                    "",
                    "spec: {serviceAccountName: worker, containers: [{name: web, image: web, envFrom: [{secretRef: {name: %s}}]}]}"
                            .formatted(secret));
            HasMetadata owner = client.resources(Application.class)
                    .inNamespace("shop")
                    .withName("web")
                    .get();
            client.pods().inNamespace("shop").withName(pod).edit(stored -> {
                stored.addOwnerReference(owner);
                return stored;
            });
        });
        Map.of("own", "shop", "images-for-blog", "blog")
                .forEach((name, project) -> create(
                        "rbac.authorization.k8s.io/v1", "RoleBinding", "shop/" + name, "", """
                        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: statemesh-image-puller}
                        subjects: [{kind: Group, name: 'system:serviceaccounts:%s'}]
                        """.formatted(project)));
        store("bucket.photos.default", Map.of(KEY, "original"));
        store("bucket.photos.reader", Map.of(KEY, "revoked"));
        store(
                BackupAccess.SECRET,
                Map.of("folder", Json.text(new BackupAccess("region", "id", "original", "original"))));
        storePassword("first");
        backup = StoreFile.copy(folder.master(), Files.createDirectory(root.resolve("stores")));

        store("bucket.photos.default", Map.of(KEY, "rotated"));
        storePassword("second");
        patch(Bucket.class, "photos", "{'publicRead': false, 'keys': [{'name': 'default'}]}");
        patch(Database.class, "main", "{'passwordNonce': '2'}");
        patch(Application.class, "web", "{'access': {'from': ['blog/kept']}}");
        client.rbac()
                .roleBindings()
                .inNamespace("shop")
                .withName("images-for-blog")
                .delete();
    }

    private void storePassword(String password) {
        store("database.main", Map.of("PASSWORD", password, "DATABASE_URL", "postgres://app_a:" + password + "@db"));
        store("database.main.server", Map.of("state.json", logins(password)));
    }

    private static String logins(String password) {
        return Json.text(Map.of("logins", Map.of("current", Map.of("password", password))));
    }

    private void store(String name, Map<String, String> entries) {
        client.resource(new SecretBuilder()
                        .withMetadata(ObjectMetadata.named("shop", name))
                        .withData(SecretData.encode(entries))
                        .build())
                .createOr(NonDeletingOperation::update);
    }

    private String entry(String secret, String name) {
        return SecretData.entry(
                client.secrets().inNamespace("shop").withName(secret).get(), name);
    }

    private void patch(Class<? extends HasMetadata> type, String name, String spec) {
        client.resources(type)
                .inNamespace("shop")
                .withName(name)
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": " + spec.replace('\'', '"') + "}");
    }

    private JsonNode spec(String path) {
        return Json.treeOrMissing(
                        client.raw("/apis/" + ApiGroup.GROUP + "/" + ApiGroup.VERSION + "/namespaces/shop/" + path))
                .path("spec");
    }

    @Test
    void anotherStoreIsNoEvidence() throws IOException {
        AccessObjects present = AccessObjects.in(new ApiAccessStore(client));

        EndedAccess ended =
                new AccessReview(present, Optional.of(new AccessObjects("other", present.objects()))).result();

        assertThat(ended.users()).containsExactly("alice", "bob");
    }

    private EndedAccess restore(Way way, boolean survives) throws IOException {
        Instant now = Instant.now();
        Optional<AccessObjects> survivor = (way == Way.API
                        ? Optional.of(AccessObjects.in(new ApiAccessStore(client)))
                        : RestoredObjects.survivingAccess(
                                folder.master(), Files.createDirectory(root.resolve("work")), now))
                .filter(_ -> survives);
        stop();
        Path store = folder.master().resolve(StoreFile.NAME);
        Files.deleteIfExists(store.resolveSibling(StoreFile.NAME + "-wal"));
        Files.move(backup, store, StandardCopyOption.REPLACE_EXISTING);
        if (way == Way.FILE) {
            EndedAccess ended = RestoredObjects.prepare(store, now, false, survivor);
            start();
            return ended;
        }
        start();
        AccessReview review = new AccessReview(AccessObjects.in(new ApiAccessStore(client)), survivor);
        review.applyTo(new ApiAccessStore(client));
        review.applyTo(new ApiAccessStore(client));
        return review.result();
    }

    private void start() throws IOException {
        String address = "127.0.0.1:" + FreePorts.one();
        running = new Parts();
        running.keep(RestoredObjectsTest.startApi(folder, address));
        client = running.keep(RoleClient.of("https://" + address, folder.pki(), "admin"));
    }

    private void create(String version, String kind, String key, String labels, String rest) {
        String[] parts = key.split("/", -1);
        client.resource("apiVersion: %s\nkind: %s\nmetadata: {namespace: '%s', name: %s, labels: {%s}}\n%s"
                        .formatted(version, kind, parts[0], parts[1], labels, rest))
                .create();
    }

    private boolean authenticates(String account) {
        return Boolean.TRUE.equals(client.tokenReviews()
                .create(new TokenReviewBuilder()
                        .withNewSpec()
                        .withToken(tokens.get(account))
                        .endSpec()
                        .build())
                .getStatus()
                .getAuthenticated());
    }

    private Resource<Project> project() {
        return client.resources(Project.class).withName("shop");
    }

    private String blocked() {
        return client.configMaps()
                .inNamespace(UserNames.NAMESPACE)
                .withName("sign-in")
                .get()
                .getData()
                .get("blocked");
    }

    private static Stream<String> names(Listable<? extends KubernetesResourceList<? extends HasMetadata>> objects) {
        return objects.list().getItems().stream()
                .map(object -> object.getMetadata().getName());
    }
}
