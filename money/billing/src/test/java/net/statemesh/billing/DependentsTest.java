// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing;

import static net.statemesh.billing.TestLedger.CUSTOMER;
import static net.statemesh.billing.TestLedger.HOUR;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.access.ConsoleNames;
import net.statemesh.api.access.UserNames;
import net.statemesh.api.billing.BillingNames;
import net.statemesh.api.price.Reservation;
import net.statemesh.api.project.Project;
import net.statemesh.api.project.ProjectSpec;
import net.statemesh.billing.api.MemberLinks;
import net.statemesh.billing.funds.ZoneView;
import net.statemesh.billing.ledger.Account.Kind;
import net.statemesh.billing.ledger.Book;
import net.statemesh.billing.ledger.Postings;
import net.statemesh.billing.ledger.ZoneWallet;
import net.statemesh.billing.period.PeriodClose;
import net.statemesh.billing.period.StoredEvidence;
import net.statemesh.client.SignedText;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Word;
import net.statemesh.metering.evidence.Allocation;
import net.statemesh.metering.evidence.Claim;
import net.statemesh.metering.evidence.Evidence;
import net.statemesh.metering.evidence.Observation;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What happens to links, payments and statements when the things that they depend on change. */
@Tag("acceptance")
class DependentsTest extends BilledZone {
    private static final ZoneWallet ZONE =
            new ZoneWallet(TestLedger.ZONE_KEY.address().toString(), false);

    private final Map<String, HttpClient> users = new TreeMap<>();
    private HttpClient ada;
    private HttpClient adaAsAccount;
    private ZoneView zone;
    private int rows;

    @BeforeAll
    void createUsers() throws Exception {
        startService();
        ada = customer("ada");
        adaAsAccount = customer("system:serviceaccount:" + UserNames.NAMESPACE + ":ada");
        users.putAll(Map.of("admin", admin, "bob", customer("bob"), "eve", stranger));
        api.resourceList("""
                ---
                {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: owner},
                 rules: [{apiGroups: [rbac.authorization.k8s.io], resources: [rolebindings], verbs: [create]}]}
                ---
                {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: viewer}}
                """).create();
        zone = parts.keep(new ZoneView(billingClient, ledger));
        // The service empties the ledger when it first reaches the chain.
        eventually(() -> assertThat(ledger.position().escrow()).isNotEmpty());
    }

    /**
     * Ada is the primary owner. Bob is a second owner, and his wallet has paid 1,000 micro-dollars for an hour. After
     * the change, the project uses another hour. The rows about the owner's account also delete the project.
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            # change,               link,  Bob has paid, who reads the first hour
            nothing,                bob,   2000,         ada admin bob
            member removed,         none,  1000,         ada admin
            removed after upgrade,  none,  1000,         ada admin
            removed before upgrade, bob,   2000,         ada admin
            member added again,     none,  1000,         ada admin bob
            member made a viewer,   bob,   2000,         ada admin bob
            other member removed,   bob,   2000,         ada admin bob
            primary owner replaced, none,  1000,         admin bob eve
            wallet unlinked,        none,  1000,         ada admin bob
            wallet replaced,        other, 1000,         ada admin bob
            wallet linked again,    bob,   2000,         ada admin bob
            project deleted,        bob,   1000,         ada admin
            project recreated,      none,  1000,         ada admin
            owner kept,             bob,   1000,         ada admin
            owner recreated,        bob,   1000,         admin
            owner signs in again,   bob,   1000,         ada admin
            """)
    void changeEndsOrKeepsTheLinkAndNeverLosesOrLeaksAStatement(String change, String link, long paid, String readers)
            throws Exception {
        String name = "row-" + ++rows;
        SigningKey wallet = funded(100 + rows);
        SigningKey other = funded(200 + rows);
        users.put("ada", change.startsWith("owner") ? adaAsAccount : ada);
        createProject(name);
        allowReading(name, "ada", "bob");
        addMember(name, "bob", "owner");
        addMember(name, "dan", "viewer");
        linkAsBob(name, wallet);
        String uid = account(name).path("uid").asText();
        beginsNow(uid);
        useAnHour(name);

        if (change.endsWith("upgrade")) {
            ledger.write(sql -> sql.update("update project set linked_by = '' where uid = ?", uid));
        }
        if (change.equals("removed after upgrade")) {
            endLinksOfFormerMembers();
        }

        switch (change) {
            case "member removed", "member added again", "removed after upgrade", "removed before upgrade" -> {
                removeMember(name, "bob", "owner");
                eventually(() -> assertThat(zone.hasMember(name, "bob")).isFalse());
                allowReading(name, "ada");
            }
            case "member made a viewer" -> {
                addMember(name, "bob", "viewer");
                removeMember(name, "bob", "owner");
            }
            case "other member removed" -> {
                removeMember(name, "dan", "viewer");
                eventually(() -> assertThat(zone.hasMember(name, "dan")).isFalse());
            }
            case "primary owner replaced" -> {
                setOwner(name, "eve");
                allowReading(name, "eve", "bob");
            }
            case "wallet unlinked" -> assertThat(unlink(name, wallet, wallet)).isEqualTo(200);
            case "wallet replaced" -> post(name + "/wallet", consent(name, other));
            case "wallet linked again" -> {
                assertThat(unlink(name, wallet, wallet)).isEqualTo(200);
                linkAsBob(name, wallet);
            }
            case "project deleted" ->
                api.resources(Project.class).withName(name).delete();
            case "project recreated" -> {
                recreateForEve(name);
                allowReading(name, "eve");
            }
            case "owner kept" -> {
                long added = addAda(Map.of());
                ledger.write(sql -> sql.update("update project set created = ? where uid = ?", added, uid));
                api.resources(Project.class).withName(name).delete();
            }
            case "owner recreated", "owner signs in again" -> {
                api.resources(Project.class).withName(name).delete();
                long added = addAda(change.endsWith("again") ? Map.of(ConsoleNames.SUBJECT_LABEL, "ada") : Map.of());
                assertThat(added).isGreaterThan(ledger.position().closedUntil());
            }
            default -> assertThat(change).isEqualTo("nothing");
        }
        endLinksOfFormerMembers();
        if (change.equals("member added again")) {
            addMember(name, "bob", "owner");
            allowReading(name, "ada", "bob");
        }

        JsonNode account = account(name);
        assertThat(Map.of(wallet.address().toString(), "bob", other.address().toString(), "other")
                        .getOrDefault(account.path("wallet").asText(), "none"))
                .isEqualTo(link);
        if (!change.equals("project deleted") && !change.startsWith("owner")) {
            useAnHour(name);
        }
        JsonNode statement = JSON.readTree(statement(wallet, wallet, 60).body());
        assertThat(statement.path("paidMicros").asLong()).isEqualTo(paid);
        assertThat(statement.path("projects").findValuesAsText("uid")).containsExactly(uid);
        eventually(() -> assertThat(readersOf(name + "/statement?uid=" + uid)).isEqualTo(readers));
        if (change.equals("project deleted")) {
            for (String caller : List.of("ada", "eve")) {
                assertThat(send(user(caller), request(name + "/limit").POST(json(Map.of("amount", "5"))))
                                .body())
                        .contains(caller.equals("ada") ? "was deleted" : "may not access");
            }
        }
        if (change.startsWith("project")) {
            assertThat(JSON.readTree(send(user("ada"), request(name)).body())
                            .path("uid")
                            .asText())
                    .isEqualTo(uid);
        }
    }

    @Test
    void projectsThatShareANameWithinAPeriodPayAndSeeOnlyTheirOwnUsage() throws Exception {
        SigningKey wallet = funded(300);
        createProject("reused");
        post("reused/wallet", consent("reused", wallet));
        beginsNow(account("reused").path("uid").asText());
        long from = ledger.position().closedUntil();
        recreateForEve("reused");
        String newer = account("reused").path("uid").asText();
        ledger.write(sql -> sql.update("update project set created = ? where uid = ?", from + HOUR / 4, newer));
        StoredEvidence evidence = new StoredEvidence(ledger);
        evidence.add(Evidence.of(
                Evidence.MASTER,
                0,
                List.of(observed("secret", from, from + HOUR / 4), observed("fresh", from + HOUR / 4, from + HOUR))));
        evidence.add(Evidence.signed(
                TestLedger.NODE,
                0,
                Stream.of("secret", "fresh")
                        .map(id -> new Claim(id, from, from + HOUR, 0, 0, 0))
                        .toList()));
        close(from);

        assertThat(statement(wallet, wallet, 60).body()).contains("\"paidMicros\":250,");
        JsonNode period = JSON.readTree(send(admin, request("reused/evidence?period=" + Instant.ofEpochSecond(from)))
                .body());
        assertThat(period.path("chargeMicros").asLong()).isEqualTo(750);
        assertThat(Stream.of(JSON.treeToValue(period.path("evidence"), Evidence[].class))
                        .flatMap(batch -> batch.observations().stream()))
                .extracting(row -> row.allocation().workload())
                .containsExactly("fresh");
        assertThat(account("reused").path("deletedProjects")).hasSize(1);
    }

    @Test
    void onlyTheWalletsCurrentSignatureReadsItsStatementOrEndsItsLink() throws Exception {
        SigningKey wallet = funded(400);
        createProject("held");
        post("held/wallet", consent("held", wallet));

        assertThat(statement(wallet, CUSTOMER, 60).statusCode()).isEqualTo(400);
        assertThat(statement(wallet, wallet, 0).body()).contains("expires is");
        assertThat(statement(wallet, wallet, HOUR + 1).body()).contains("expires is");
        assertThat(unlink("held", wallet, CUSTOMER)).isEqualTo(400);
        assertThat(unlink("held", CUSTOMER, CUSTOMER)).isEqualTo(400);
        assertThat(statement(wallet, wallet, 60).body()).contains("\"project\":\"held\"");
    }

    private static Observation observed(String workload, long from, long to) {
        return new Observation(
                new Allocation(
                        workload,
                        "reused",
                        workload,
                        workload + "-0",
                        "node-1",
                        TestLedger.NODE.address().toString(),
                        new Reservation(1000, 0, 0, 0),
                        TestLedger.PRICES.cap()),
                from,
                to);
    }

    private void endLinksOfFormerMembers() {
        new MemberLinks(billingClient, ledger, zone, () -> Instant.ofEpochSecond(seconds.get())).reconcile();
    }

    private SigningKey funded(int number) {
        SigningKey key = SigningKey.of(Word.of(number));
        Book book = new Book();
        book.move(
                Kind.DEPOSITS.of(key.address().toString()),
                Kind.AVAILABLE.of(key.address().toString()),
                1_000_000);
        ledger.write(sql -> new Postings(sql).post("deposit/" + number, "deposit", book));
        return key;
    }

    /** The API server has the real time, and the ledger that of the test. */
    private void beginsNow(String uid) {
        ledger.write(sql -> sql.update("update project set created = closed_until from ledger where uid = ?", uid));
    }

    private void useAnHour(String project) {
        long from = ledger.position().closedUntil();
        TestLedger.usage((from - TestLedger.START) / HOUR, List.of(project)).forEach(new StoredEvidence(ledger)::add);
        close(from);
    }

    /** The test's deposits are not on the chain, so it also states their allowances. */
    private void close(long from) {
        Map<String, Long> chargeable =
                ledger.read(sql -> new Postings(sql).all()).spent();
        chargeable.replaceAll((_, _) -> Long.MAX_VALUE);
        assertThat(new PeriodClose(ledger, ZONE, _ -> Map.of()).closeNext(from + HOUR, TestLedger.PRICES, chargeable))
                .isTrue();
    }

    private void recreateForEve(String name) throws Exception {
        api.resources(Project.class).withName(name).delete();
        Project project = new Project();
        project.getMetadata().setName(name);
        project.setSpec(ProjectSpec.ownedBy("eve"));
        api.resource(project).create();
        beginsNow(account(name).path("uid").asText());
    }

    private void setOwner(String name, String owner) {
        api.resources(Project.class).withName(name).edit(project -> {
            project.setSpec(ProjectSpec.ownedBy(owner));
            return project;
        });
        eventually(() -> assertThat(zone.projects())
                .anyMatch(each -> each.name().equals(name) && each.owner().equals(owner)));
    }

    /** Does what the master does for the owner and the members of a project. */
    private void allowReading(String project, String... names) {
        String subjects = Stream.of(names)
                .map(user -> "{apiGroup: rbac.authorization.k8s.io, kind: User, name: " + user + "}")
                .collect(Collectors.joining(", "));
        api.resourceList("""
                        ---
                        {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: %1$s},
                         rules: [{apiGroups: [statemesh.net], resources: [projects], resourceNames: [%1$s], verbs: [get]}]}
                        ---
                        {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: %1$s},
                         roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: %1$s}, subjects: [%2$s]}
                        """.formatted(project, subjects)).serverSideApply();
    }

    private void addMember(String project, String user, String role) {
        api.resource("""
                        ---
                        {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding,
                         metadata: {namespace: %1$s, name: %3$s-%2$s, labels: {statemesh.net/member: %2$s}},
                         roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: %3$s},
                         subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: %2$s}]}
                        """.formatted(project, user, role)).create();
    }

    private void removeMember(String project, String user, String role) {
        api.rbac()
                .roleBindings()
                .inNamespace(project)
                .withName(role + "-" + user)
                .delete();
    }

    private void linkAsBob(String project, SigningKey wallet) {
        eventually(() -> assertThat(send(
                                user("bob"), request(project + "/wallet").POST(json(consent(project, wallet))))
                        .body())
                .contains("\"linkedBy\":\"bob\""));
    }

    private String readersOf(String path) throws Exception {
        List<String> readers = new ArrayList<>();
        for (String name : users.keySet()) {
            if (JSON.readTree(send(user(name), request(path)).body())
                            .path("chargeMicros")
                            .asLong()
                    >= 1000) {
                readers.add(name);
            }
        }
        return String.join(" ", readers);
    }

    private HttpResponse<String> statement(SigningKey wallet, SigningKey signer, long validSeconds) throws Exception {
        String expires = Instant.ofEpochSecond(seconds.get() + validSeconds).toString();
        String signature = SignedText.sign(signer, BillingNames.statementMessage(TestLedger.ZONE, expires));
        return asHolder(wallet, "statement", Map.of("expires", expires, "signature", signature));
    }

    private int unlink(String project, SigningKey wallet, SigningKey signer) throws Exception {
        String message = BillingNames.unlinkMessage(
                TestLedger.ZONE, project, account(project).path("linkChallenge").asText());
        return asHolder(wallet, "unlink", Map.of("project", project, "signature", SignedText.sign(signer, message)))
                .statusCode();
    }

    private HttpResponse<String> asHolder(SigningKey wallet, String part, Map<String, String> body) throws Exception {
        URI url = URI.create("https://127.0.0.1:" + port + "/v1/wallets/" + wallet.address() + "/" + part);
        return send(stranger, HttpRequest.newBuilder(url).POST(json(body)));
    }

    private HttpClient user(String name) {
        return Objects.requireNonNull(users.get(name));
    }

    private static HttpRequest.BodyPublisher json(Map<String, String> body) {
        return HttpRequest.BodyPublishers.ofString(JSON.valueToTree(body).toString());
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofMinutes(1))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(50))
                .untilAsserted(assertion);
    }
}
