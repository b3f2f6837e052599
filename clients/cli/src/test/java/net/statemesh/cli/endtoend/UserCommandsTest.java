// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.statemesh.api.access.ProjectRole;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.access.UserObjects;
import net.statemesh.cli.application.Sources;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiObjects;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.DeployToken;
import net.statemesh.cli.client.Kubeconfig;
import net.statemesh.cli.client.SelfReviews;
import net.statemesh.cli.client.TokenAccounts;
import net.statemesh.machine.AtomicFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UserCommandsTest extends EndToEndFixture {
    private static final int NOT_AUTHORISED = 4;
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /** The home folder of the user, on a machine that knows no zone. */
    @TempDir
    Path laptop;

    @Test
    @Tag("slow")
    void ownerLogsInAndWorksInTheirOwnProjectsOnly() throws IOException {
        String credentials = add("alice", "shop", "wiki");
        ok(run("projects", "create", "private", "--owner", "carol"));

        Run login = login(credentials.substring(0, 70) + "\r\n" + credentials.substring(70));

        assertThat(login.err()).contains("as alice", "project shop").doesNotContain(credentials.substring(20, 60));
        assertThat(ok(user("projects", "list", "-o", "name")).lines()).containsExactly("shop", "wiki");
        ok(user("deploy", "web", "--image", "web:1"));
        deploy("hidden", "hidden:1");
        assertThat(ok(user("apps", "list", "--all-projects"))).contains("web").doesNotContain("hidden");
        assertThat(ok(user("apps", "releases", "web", "-o", "json"))).containsPattern("\"by\" ?: \"alice\"");
        for (String line : List.of(
                "apps list --project private",
                "projects create more",
                "users add eve",
                "users list",
                "users revoke alice")) {
            assertThat(user(line.split(" ", -1)).code()).as(line).isEqualTo(NOT_AUTHORISED);
        }
        assertThat(ok(run("users", "list"))).containsPattern("alice +shop,wiki");
        try (Stream<Path> files = Files.walk(laptop)) {
            assertThat(files.filter(Files::isRegularFile))
                    .allSatisfy(file ->
                            assertThat(Files.getPosixFilePermissions(file)).isEqualTo(AtomicFile.OWNER_ONLY));
        }

        ok(run("projects", "create", "wiki", "--owner", "carol"));
        assertThat(ok(user("projects", "list", "-o", "name")).lines()).containsExactly("shop");
    }

    @Test
    void revocationAppliesToTheNextRequestAndOutlastsANewUserOfThatName() {
        String first = add("bob", "blog");
        ok(login(first));
        assertThat(run("users", "add", "bob").err()).contains("already exists");
        assertThat(run("users", "revoke", "bop").err()).contains("no user 'bop'", "bob");

        ok(login(ok(run("users", "add", "bob", "--renew"))));
        ok(user("apps", "list"));
        ok(login(first));

        ok(run("users", "revoke", "bob"));

        assertThat(user("apps", "list").code()).isEqualTo(NOT_AUTHORISED);
        String second = ok(run("users", "add", "bob", "--reuse-name"));
        assertThat(login(first).err()).contains("revoked");
        ok(login(second));
        ok(user("apps", "list"));
        assertThat(run(Map.of("STATEMESH_TOKEN", "statemesh1_x"), laptop, "logout")
                        .err())
                .contains("logged out", "STATEMESH_TOKEN is still set");
        assertThat(user("logout").err()).contains("not logged in").doesNotContain("STATEMESH_TOKEN");
        assertThat(user("apps", "list").err()).contains("No zone is chosen");
    }

    @Test
    void revocationEndsTheTokensThatTheUserCreated() {
        ok(login(add("ivy", "garden")));
        Map<String, String> hers = Map.of("STATEMESH_TOKEN", ok(user("tokens", "create", "hers", "--app", "web")));
        ok(run("tokens", "create", "other", "--app", "web", "-p", "garden"));
        String[] deploy = {"deploy", "web", "--image", "web:1", "--dry-run"};

        ok(run("users", "revoke", "ivy", "--tokens", "none"));
        ok(run(hers, laptop, deploy));

        assertThat(run("users", "revoke", "ivy").err())
                .contains("deploy token hers")
                .doesNotContain("token other");
        assertThat(run(hers, laptop, deploy).code()).isEqualTo(NOT_AUTHORISED);

        ok(run("users", "revoke", "ivy", "--tokens", "all"));
        assertThat(ok(run("tokens", "list", "-p", "garden"))).doesNotContain("other");
    }

    @ParameterizedTest
    @CsvSource({
        "removed, members remove removed-two, true",
        "demoted, members add demoted-two --role developer, false",
        "replaced, projects create replaced --owner replaced-one, true"
    })
    void formerOwnerLosesTheirTokensAndConnections(String project, String change, boolean isSuspended)
            throws IOException {
        boolean isPrimary = change.startsWith("projects");
        String staying = add(project + "-one");
        String leaving = add(project + "-two");
        ok(run("projects", "create", project, "--owner", project + (isPrimary ? "-two" : "-one")));
        ok(run("members", "add", project + (isPrimary ? "-one" : "-two"), "--role", "owner", "-p", project));
        try (ApiClient admin = new ApiClient(Kubeconfig.read(zone.folder().resolve("kubeconfig")))) {
            ok(run("tokens", "create", "of-admin", "--app", "web", "-p", project));
            connectAndCreateToken(staying, project, "kept");
            Map<String, String> token = connectAndCreateToken(leaving, project, "ended");
            admin.mergePatch(
                    "/api/v1/namespaces/" + project + "/serviceaccounts/deploy-token-ended",
                    new ObjectMapper().readTree("{\"metadata\": {\"finalizers\": [\"example.com/keep\"]}}"));
            String[] deploy = {"deploy", "web", "--image", "web:1", "--dry-run"};
            ok(run(token, laptop, deploy));

            Run changed = run((isPrimary ? change : change + " -p " + project).split(" ", -1));

            ok(changed);
            assertThat(changed.err()).contains("token 'ended' is deleted").doesNotContain("'kept'", "'of-admin'");
            assertThat(changed.err().contains("Git connection of 'ended' is suspended"))
                    .isEqualTo(isSuspended);
            await().atMost(PATIENCE).untilAsserted(() -> {
                assertThat(ok(run("tokens", "list", "-p", project)))
                        .contains("of-admin", "kept")
                        .doesNotContain("ended");
                assertThat(ok(run("git", "show", "ended", "-p", project)).contains("Suspended"))
                        .isEqualTo(isSuspended);
            });
            assertThat(run(token, laptop, deploy).code()).isEqualTo(NOT_AUTHORISED);
            assertThat(ok(run("git", "show", "kept", "-p", project))).doesNotContain("Suspended");

            ok(login(staying));
            assertThat(ok(user("git", "confirm", "ended", "-p", project))).doesNotContain("Suspended");
            assertThat(admin.get(Sources.path(project, "ended"))
                            .at("/metadata/annotations")
                            .toString())
                    .contains(project + (isSuspended ? "-one" : "-two"));
        }
    }

    @Test
    void zoneSuspendsTheConnectionsOfARevokedUserAndRefusesANamesake() throws IOException {
        connectAndCreateToken(add("pia", "atlas"), "atlas", "maps");
        try (ApiClient admin = new ApiClient(Kubeconfig.read(zone.folder().resolve("kubeconfig")))) {
            await().atMost(PATIENCE)
                    .until(() -> admin.get(ApiPaths.project("atlas")).toString().contains("pia="));

            ok(run("users", "revoke", "pia", "--tokens", "none"));

            await().atMost(PATIENCE).untilAsserted(() -> {
                assertThat(ok(run("git", "show", "maps", "-p", "atlas"))).contains("Suspended");
                assertThat(ok(run("members", "list", "-p", "atlas"))).contains("(revoked)");
            });
            assertThat(ok(run("tokens", "list", "-p", "atlas"))).contains("maps");

            admin.create(UserObjects.ACCOUNTS, TokenAccounts.object("v1", "ServiceAccount", "pia"));
            await().atMost(PATIENCE)
                    .until(() -> admin.find(UserObjects.ACCOUNTS + "/pia").isEmpty());

            String credentials = ok(run("users", "add", "pia", "--reuse-name"));
            await().atMost(PATIENCE)
                    .until(() -> !ok(run("members", "list", "-p", "atlas")).contains("(revoked)"));
            assertThat(login(credentials).err()).contains("project atlas");
        }
    }

    /** Returns the environment with the token. */
    private Map<String, String> connectAndCreateToken(String credentials, String project, String name)
            throws IOException {
        Path folder = laptop.resolve(name);
        ok(login(credentials, "--data", folder.toString()));
        try (ApiClient api = new ApiClient(Kubeconfig.read(folder.resolve("kubeconfig")))) {
            ObjectNode source = TokenAccounts.object("statemesh.net/v1alpha1", "Source", name);
            source.putObject("spec").put("repository", "https://git.example/shop.git");
            api.create(Sources.path(project), source);
        }
        return Map.of(
                "STATEMESH_TOKEN",
                ok(user("tokens", "create", name, "--app", "web", "-p", project, "--data", folder.toString())));
    }

    @Test
    void revocationReplacesAccountsThatWereCreatedThroughOtherAccounts() throws IOException {
        ok(login(add("kim", "charts"), "--data", laptop.resolve("kim").toString()));
        String accounts = "/api/v1/namespaces/charts/serviceaccounts";
        try (ApiClient kim = new ApiClient(Kubeconfig.read(laptop.resolve("kim/kubeconfig")));
                ApiClient first = newOwnerAccount(kim, "first");
                ApiClient second = newOwnerAccount(first, "second");
                ApiClient admin = new ApiClient(Kubeconfig.read(zone.folder().resolve("kubeconfig")))) {
            second.mergePatch(accounts + "/second", new ObjectMapper().readTree("""
                    {"metadata": {"annotations": null, "finalizers": ["example.com/keep"]}}"""));

            ok(run("users", "revoke", "kim"));

            assertThatThrownBy(() -> first.list(accounts)).isInstanceOf(StateMeshException.class);
            assertThatThrownBy(() -> second.list(accounts)).isInstanceOf(StateMeshException.class);
            assertThat(admin.get(accounts + "/second")
                            .at("/metadata/labels/chart")
                            .asText())
                    .isEqualTo("web");
        }
    }

    private static ApiClient newOwnerAccount(ApiClient creator, String name) {
        ObjectNode binding = TokenAccounts.object("rbac.authorization.k8s.io/v1", "RoleBinding", name);
        ApiObjects.bind(binding, "ClusterRole", ProjectRole.OWNER.clusterRole(), "charts", name);
        creator.create("/apis/rbac.authorization.k8s.io/v1/namespaces/charts/rolebindings", binding);
        String token = new TokenAccounts(creator, "charts")
                .create(name, Map.of("chart", "web"), Duration.ofHours(1), _ -> {})
                .bearer();
        return new ApiClient(
                new Kubeconfig(creator.who().server(), name, creator.who().authorityPem(), null, null, token));
    }

    @Test
    void ownerSeesASuspensionAndCannotLiftIt() {
        ok(login(add("joe", "mailer")));
        assertThat(run("projects", "suspend", "mailer", "--reason", " ").err()).contains("spec.suspension.reason");

        ok(run("projects", "suspend", "mailer", "--reason", "Spam, case 7"));

        assertThat(user("projects", "list").err()).contains("Spam, case 7");
        assertThat(user("deploy", "web", "--image", "web:1").err()).contains("SM-PROJECT-004");
        assertThat(user("projects", "resume", "mailer").code()).isEqualTo(NOT_AUTHORISED);
        assertThat(ok(run("projects", "create", "mailer", "--isolation", "user-namespace", "-o", "json")))
                .contains("Spam, case 7", "UserNamespace");
        ok(run("projects", "resume", "mailer"));
        assertThat(ok(user("projects", "list"))).contains("Ready");
    }

    @Test
    void trustTierIsSetWithAWarning() {
        ok(login(add("tia", "batch")));
        assertThat(user("projects", "trust", "batch", "measured").err()).contains("once the zone has been opened");
        assertThat(run("projects", "trust", "batch", "any").err()).contains("vouched, measured or probation");
        assertThat(run("projects", "trust", "batch", "measured").err()).contains("can read the Secrets");
        assertThat(ok(run("projects", "create", "batch", "--isolation", "auto", "-o", "json")))
                .contains("measured");
        assertThat(run("projects", "trust", "batch", "vouched").err()).contains("Replace the Secrets");
    }

    @Test
    void isolationThatNoNodeOffersIsNamed() {
        assertThat(run("projects", "create", "boxed", "--isolation", "auto").err())
                .contains("created")
                .doesNotContain("No node");
        assertThat(run("projects", "create", "boxed", "--isolation", "sandbox").err())
                .contains("updated", "No node supports gVisor");

        assertThat(run("deploy", "web", "--image", "web:1", "--project", "boxed")
                        .err())
                .contains("SM-ROLLOUT-004", "no available node supports the isolation", "without gVisor");
    }

    @Test
    void administratorIsWarnedOfAccessThatANameCarries() {
        add("fay", "notes");
        assertThat(run("projects", "create", "notes", "--owner", "fay").err()).doesNotContain("!");

        assertThat(run("projects", "create", "notes", "--owner", "gus").err())
                .contains("no user 'gus'", "Secrets that 'fay' knew");
        assertThat(run("users", "add", "gus").err()).contains("owns these projects: notes");

        ok(run("users", "revoke", "gus"));
        assertThat(run("users", "add", "gus").err()).contains("would inherit", "project notes");
    }

    @Test
    void nameOfARevokedUserBringsItsAccessOnlyOnRequest() {
        add("lea", "ledger");
        add("max");
        ok(run("members", "add", "max", "--project", "ledger"));
        ok(run("users", "revoke", "lea"));
        ok(run("users", "revoke", "max"));

        Run owner = run("users", "add", "lea");
        assertThat(owner.code()).isEqualTo(1);
        assertThat(owner.out()).isEmpty();
        assertThat(owner.err()).contains("project ledger", "--reuse-name");
        assertThat(run("users", "add", "max").err()).contains("RoleBinding ledger/");
        assertThat(ok(run("users", "list"))).doesNotContain("lea ", "max ");

        ok(run("members", "remove", "max", "--project", "ledger"));
        add("max");
    }

    @Test
    void nameOfADeletedProjectPassesOnlyToTheSamePerson() {
        add("ned", "journal");
        ok(run("projects", "delete", "journal", "--yes"));
        assertThat(run("projects", "create", "journal", "--owner", "ola").err()).contains("SM-PROJECT-005");
        ok(run("projects", "create", "journal", "--owner", "ned"));

        ok(run("projects", "delete", "journal", "--yes"));
        ok(run("users", "revoke", "ned"));
        add("ned");
        assertThat(run("projects", "create", "journal", "--owner", "ned").err()).contains("SM-PROJECT-005");
        ok(run("projects", "create", "journal", "--owner", "ned", "--reuse-name"));
    }

    @Test
    void ownerIsToldThatARollbackKeepsAGuard() {
        ok(login(add("hal", "staff")));
        ok(user("deploy", "web", "--image", "web:1", "--port", "8080"));
        assertThat(user("deploy", "web", "--rule", "allowFrom=[192.0.2.0/24]").err())
                .doesNotContain("guard");

        assertThat(user("apps", "rollback", "web").err()).contains("the current guards, schedules and volumes stay");
    }

    @Test
    void ownersTokenShowsAndRollsBackItsApplicationAndSeesNoOtherRelease() {
        ok(login(add("dora", "news")));
        ok(user("deploy", "other", "--image", "other:1"));
        Map<String, String> token = Map.of(DeployToken.VARIABLE, ok(user("tokens", "create", "ci", "--app", "web")));
        ok(run(token, laptop, "deploy", "web", "--image", "web:1"));
        ok(run(token, laptop, "deploy", "web", "--image", "web:2"));

        ok(run(token, laptop, "apps", "info", "web"));
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(ok(run(token, laptop, "apps", "releases", "web")))
                        .contains("web:1", "web:2"));
        ok(run(token, laptop, "apps", "rollback", "web"));

        assertThat(ok(user("apps", "info", "web"))).containsPattern("image +web:1");
        try (ApiClient api =
                new ApiClient(DeployToken.read(token.values().iterator().next()).identity(Instant.now()))) {
            String releases = "/apis/statemesh.net/v1alpha1/namespaces/news/releases";
            assertThatThrownBy(() -> api.list(releases)).hasMessageContaining("may not list");
            assertThat(new SelfReviews(api).readable(releases, "news"))
                    .isNotEmpty()
                    .allSatisfy(release ->
                            assertThat(release.at("/metadata/name").asText()).startsWith("web-"));
        }
    }

    @Test
    void ownerGrantsAChartsRoleButNothingBeyondTheirOwnPermissions() throws IOException {
        Path folder = laptop.resolve("erin");
        ok(login(add("erin", "charts"), "--data", folder.toString()));
        ok(user("apps", "list", "--data", folder.toString()));
        String roles = "/apis/rbac.authorization.k8s.io/v1/namespaces/charts/roles";

        try (ApiClient api = new ApiClient(Kubeconfig.read(folder.resolve("kubeconfig")))) {
            api.create(roles, role("rabbitmq", "endpoints", "get"));
            api.create(roles, role("recorder", "events", "create"));
            api.create(roles, role("grafana", "secrets", "watch"));
            for (JsonNode tooMuch : List.of(
                    role("a", "pods", "create"),
                    role("b", "resourcequotas", "delete"),
                    role("c", "endpoints", "update"))) {
                assertThatThrownBy(() -> api.create(roles, tooMuch)).hasMessageContaining("not currently held");
            }
        }
    }

    @Test
    void mistakesChangeNothingAndRepeatNoSecret() throws IOException {
        String credentials = add("fred");
        String secret = credentials.substring(20, 60);
        Path zoneFolder = Files.createDirectories(laptop.resolve("zone"));
        Files.writeString(zoneFolder.resolve("kubeconfig"), "the administrator's");

        assertThat(login("", credentials.strip()).err())
                .contains("takes no arguments")
                .doesNotContain(secret);
        assertThat(login(credentials.substring(0, 200)).err())
                .contains("truncated")
                .doesNotContain(secret);
        assertThat(login("statemesh1_abc").err()).contains("deploy token");
        assertThat(login(credentials, "--data", zoneFolder.toString()).err()).contains("already holds other files");
        assertThat(run("users", "add", "Fred Smith").err()).contains("DNS label");

        assertThat(zoneFolder.resolve("kubeconfig")).hasContent("the administrator's");
        assertThat(laptop.resolve(".statemesh")).doesNotExist();
    }

    @Test
    void towerCommandsOfALoginUseTheChainInTheZonesSettings() throws IOException {
        ok(login(add("gina", "towers")));
        assertThat(user("node", "status", "node-2").err()).contains("SM-TOWER-002", "test-1 has no elections");
        assertThat(user("chain", "status").err()).contains("test-1 does not publish the address of a chain");

        HttpServer broken = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1);
        broken.createContext("/", exchange -> exchange.close());
        broken.start();
        String url = "http://127.0.0.1:" + broken.getAddress().getPort();
        try {
            setChain(url);
            for (Run run : List.of(user("towers"), user("node", "status", "node-2"))) {
                assertThat(run.err()).contains("SM-CHAIN-005", "cannot be reached", url, "--zone test-1 --rpc URL");
            }
            assertThat(user("chain", "status").err()).contains("cannot be reached", url, "pass --rpc URL");
        } finally {
            setChain("");
            broken.stop(0);
        }
    }

    @Test
    void ownersPatchWithAMisspelledRuleIsRejected() throws IOException {
        Path folder = laptop.resolve("hana");
        ok(login(add("hana", "sites"), "--data", folder.toString()));
        String site = ApiPaths.application("sites", "site");
        ok(run("deploy", "site", "--image", "site:1", "--port", "8080", "--project", "sites"));

        try (ApiClient api = new ApiClient(Kubeconfig.read(folder.resolve("kubeconfig")))) {
            JsonNode before = api.get(site).path("spec");
            for (Map.Entry<String, String> mistake : Map.of(
                            "rules.basicAuht", "\"rules\": {\"basicAuht\": {}}", "rule", "\"rule\": {}")
                    .entrySet()) {
                JsonNode patch =
                        new ObjectMapper().readTree("{\"spec\": {\"entrypoints\": [{" + mistake.getValue() + "}]}}");
                assertThatThrownBy(() -> api.mergePatch(site, patch))
                        .isInstanceOfSatisfying(
                                StateMeshException.class,
                                e -> assertThat(e.sentence() + e.evidence())
                                        .contains("unknown field \"spec.entrypoints[0]." + mistake.getKey() + "\""));
            }
            assertThat(api.get(site).path("spec")).isEqualTo(before);
        }
    }

    @Test
    void membersRoleDecidesWhichCommandsWork() {
        add("ida", "team");
        String credentials = add("jo");
        assertThat(run("members", "add", "jo", "-p", "team", "--role", "boss").err())
                .contains("'boss'", "owner, developer or viewer");
        assertThat(run("members", "add", "jo", "-p", "teem").err()).contains("teem");
        ok(run("members", "add", "jo", "-p", "team", "--role", "developer"));
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(login(credentials).err()).contains("project team"));

        ok(user("deploy", "web", "--image", "web:1"));
        assertThat(ok(user("members", "list"))).containsPattern("ida +owner").containsPattern("jo +developer");
        assertThat(user("tokens", "create", "ci", "--app", "web").code()).isEqualTo(NOT_AUTHORISED);
        assertThat(ok(run("tokens", "list", "-p", "team", "-o", "name"))).isEmpty();

        ok(run("members", "add", "jo", "-p", "team"));
        for (String line : List.of(
                "apps list",
                "apps info web",
                "apps releases web",
                "apps history web",
                "volumes list",
                "domains list",
                "audit")) {
            ok(user(line.split(" ", -1)));
        }
        for (String line : List.of(
                "deploy web --image web:2",
                "apps restart web",
                "apps delete web --yes",
                "run web:1",
                "members add jo --role owner",
                "projects delete team --yes",
                "audit --zone-wide",
                "users logins",
                "users settings selfService=true")) {
            assertThat(user(line.split(" ", -1)).code()).as(line).isEqualTo(NOT_AUTHORISED);
        }
    }

    @Test
    void mistakenSignInSettingsChangeNothing() throws IOException {
        String before = ok(run("users", "settings"));
        Path notPem = Files.writeString(laptop.resolve("ca.crt"), "text");

        Map.of(
                        "selfservice=true",
                        "accepted: wallets, selfService",
                        "selfService=yes",
                        "must be true or false",
                        "memory=4GB",
                        "such as 4Gi",
                        "oidcIssuer=http://id.example.test",
                        "an https URL",
                        "wallets",
                        "KEY=VALUE",
                        "--oidc-ca-file=" + notPem,
                        "PEM")
                .forEach((mistake, message) -> assertThat(
                                run("users", "settings", "pods=1", mistake).err())
                        .contains(message));

        assertThat(ok(run("users", "settings"))).isEqualTo(before);
    }

    @Test
    void revokedWalletIsBlockedAndTheClientSecretLosesItsByteOrderMark() throws IOException {
        String wallet = "0x" + "ab".repeat(20);
        ok(run("users", "add", wallet));
        ok(run("users", "revoke", "0x" + "AB".repeat(20)));
        Path secret = Files.writeString(laptop.resolve("secret"), "\uFEFFs3cret\r\n");

        assertThat(ok(run("users", "settings", "--oidc-secret-file", secret.toString())))
                .contains("blocked=" + wallet)
                .doesNotContain("s3cret");
        try (ApiClient api = new ApiClient(Kubeconfig.read(zone.folder().resolve("kubeconfig")))) {
            assertThat(api.get(UserObjects.SECRETS + "/sign-in")
                            .at("/data/oidcClientSecret")
                            .binaryValue())
                    .asString()
                    .isEqualTo("s3cret");
        }
    }

    private static void setChain(String url) throws IOException {
        try (ApiClient api = new ApiClient(Kubeconfig.read(zone.folder().resolve("kubeconfig")))) {
            api.mergePatch(
                    ApiPaths.zoneSettings(), new ObjectMapper().readTree("{\"data\": {\"chain\": \"" + url + "\"}}"));
        }
    }

    private static JsonNode role(String name, String resource, String verb) throws IOException {
        return new ObjectMapper().readTree("""
                {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "Role", "metadata": {"name": "%s"},
                 "rules": [{"apiGroups": [""], "resources": ["%s"], "verbs": ["%s"]}]}""".formatted(name, resource, verb));
    }

    private String add(String name, String... projects) {
        String credentials = ok(run("users", "add", name));
        for (String project : projects) {
            ok(run("projects", "create", project, "--owner", name));
        }
        return credentials;
    }

    private Run login(String input, String... options) {
        return run(
                Map.of(),
                laptop,
                input.getBytes(StandardCharsets.UTF_8),
                Stream.concat(Stream.of("login"), Stream.of(options)).toArray(String[]::new));
    }

    private Run user(String... arguments) {
        return run(Map.of(), laptop, arguments);
    }

    private static String ok(Run run) {
        assertThat(run.code()).as(run.err()).isZero();
        return run.out();
    }
}
