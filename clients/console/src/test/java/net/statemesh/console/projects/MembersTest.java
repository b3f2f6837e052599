// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.projects;

import static net.statemesh.console.TestConsole.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import net.statemesh.api.Annotations;
import net.statemesh.api.access.UserNames;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.TokenAccounts;
import net.statemesh.console.TestBrowser;
import net.statemesh.console.TestBrowser.Response;
import net.statemesh.console.TestConsole;
import net.statemesh.console.http.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MembersTest {
    private static final Set<String> READING = Set.of("get", "list", "watch");

    private final TestConsole console = TestConsole.reset();
    private final String ownerName = console.name("ada");
    private final String memberName = console.name("bob");
    private final TestBrowser owner = console.signedIn(ownerName);
    private final TestBrowser member = console.signedIn(memberName);
    private final String project = console.project(ownerName);
    private final String core = "/api/k8s/api/v1/namespaces/" + project;
    private final String members = "/api/projects/" + project + "/members/";
    private final String operations = "/api/projects/" + project + "/operations/";

    @Test
    void viewerChangesNothingAndReadsNoSecrets() {
        grant("viewer");

        assertThat(rules(member)).isNotEmpty().allSatisfy(rule -> {
            assertThat(texts(rule, "verbs")).isSubsetOf(READING);
            assertThat(texts(rule, "resources"))
                    .doesNotContain("*", "secrets", "images", "pods/exec", "pods/attach", "pods/portforward");
        });
        member.get(core + "/pods").expect(200);
        member.get("/api/projects/" + project + "/audit").expect(200);
        member.get(core + "/secrets").expect(403);
        member.get(core + "/pods/web/exec?command=sh").expect(403);
        member.post(core + "/configmaps", TokenAccounts.object("v1", "ConfigMap", "new"))
                .expect(403);
        assertCannotManage();
    }

    @Test
    void wrongNameIsQuotedAsItWasTyped() {
        assertThat(owner.send("PUT", members + "ada+1%40example.com", Map.of("role", "viewer"))
                        .expect(400)
                        .at("/message"))
                .contains("ada+1@example.com");
    }

    @Test
    void developerWorksButCannotGrantAccess() {
        grant("developer");

        member.post(core + "/secrets", TokenAccounts.object("v1", "Secret", "new"))
                .expect(201);
        member.post(core + "/serviceaccounts", TokenAccounts.object("v1", "ServiceAccount", "new"))
                .expect(201);
        member.post(
                        core + "/serviceaccounts/new/token",
                        TokenAccounts.object("authentication.k8s.io/v1", "TokenRequest", "new"))
                .expect(403);
        assertCannotManage();
    }

    @Test
    void secondOwnerManagesMembersButNotThePrimaryOwner() {
        grant("owner");

        member.send("PUT", members + "carol", Map.of("role", "developer")).expect(204);
        assertThat(member.delete(members + ownerName).expect(400).text()).contains("primary owner");
        member.delete("/api/projects/" + project).expect(403);
        member.send("PUT", members + memberName, Map.of("role", "viewer")).expect(204);

        assertThat(listed()).containsExactly(ownerName + " owner", memberName + " viewer", "carol developer");
        member.delete(members + "carol").expect(403);
    }

    @Test
    void removedMemberLosesOpenStreamsAndTheProject() {
        grant("developer");
        CompletableFuture<Boolean> ofMember = member.follow(core + "/configmaps?watch=true", _ -> {});
        List<String> events = new CopyOnWriteArrayList<>();
        CompletableFuture<Boolean> ofOwner = owner.follow(core + "/configmaps?watch=true", events::add);

        owner.delete(members + memberName).expect(204);

        member.get(core + "/pods").expect(403);
        eventually(() -> assertThat(ofMember).isDone());
        eventually(() ->
                assertThat(member.get("/api/projects").json().path("items")).isEmpty());
        owner.post(core + "/configmaps", TokenAccounts.object("v1", "ConfigMap", "afterwards"))
                .expect(201);
        eventually(() -> assertThat(events).anyMatch(event -> event.contains("afterwards")));
        assertThat(ofOwner).isNotDone();
        owner.delete("/api/session").expect(204);
    }

    @ParameterizedTest
    @ValueSource(strings = {"viewer", "developer", "owner"})
    void memberLeaves(String role) {
        grant(role);

        member.delete(members + memberName).expect(204);

        member.get(core + "/pods").expect(403);
        assertThat(listed()).containsExactly(ownerName + " owner");
        assertThat(owner.get("/api/projects/" + project + "/audit")
                        .json()
                        .at("/items/0")
                        .toString())
                .contains('"' + memberName + '"', "delete", "statemesh-" + role + "-" + memberName);
        assertThat(owner.delete(members + ownerName).expect(400).text()).contains("primary owner");
    }

    @Test
    void anotherProjectLooksLikeOneThatDoesNotExist() {
        String absent = console.name("project");

        assertThat(member.get("/api/projects").json().path("items")).isEmpty();
        for (String request : List.of(
                "GET /api/projects/%s/members",
                "GET /api/projects/%s/audit",
                "PUT /api/projects/%s/members/" + memberName,
                "DELETE /api/projects/%s/members/" + memberName,
                "DELETE /api/projects/%s",
                "GET /api/k8s" + ApiPaths.projects() + "/%s",
                "GET /api/k8s/api/v1/namespaces/%s",
                "GET /api/k8s/api/v1/namespaces/%s/pods")) {
            String[] parts = request.split(" ", 2);
            Response real = member.send(parts[0], parts[1].formatted(project), Map.of("role", "owner"))
                    .expect(403);
            assertThat(member.send(parts[0], parts[1].formatted(absent), Map.of("role", "owner"))
                            .text())
                    .isEqualTo(real.text().replace(project, absent));
        }
    }

    @Test
    void mistakesChangeNothing() {
        assertThat(owner.send("PUT", members + memberName, Map.of("role", "admin"))
                        .expect(400)
                        .text())
                .contains("owner, developer or viewer");
        for (String name : List.of("Bob", "0x12", "bob@example.test", "admin")) {
            assertThat(owner.send("PUT", members + name, Map.of("role", "viewer"))
                            .expect(400)
                            .text())
                    .contains(name);
        }
        owner.delete(members + "nobody").expect(404);

        assertThat(listed()).containsExactly(ownerName + " owner");
    }

    @Test
    void addingAMemberAgainIsRefusedAndChangesNoRole() {
        operate(owner, "add-member", Map.of("user", memberName, "role", "owner"));

        assertThat(plan(owner, "add-member", Map.of("user", memberName, "role", "viewer"))
                        .expect(409)
                        .text())
                .contains("already a member");
        assertThat(listed()).contains(memberName + " owner");
    }

    @Test
    void planOfARemovalNamesTheTokensThatEnd() {
        grant("owner");
        ObjectNode token = TokenAccounts.object("v1", "ServiceAccount", "deploy-token-ci");
        token.withObject("/metadata/annotations")
                .put(Annotations.AUTHOR, "system:serviceaccount:" + UserNames.NAMESPACE + ":" + memberName);
        member.post(core + "/serviceaccounts", token).expect(201);

        assertThat(plan(owner, "remove-member", Map.of("user", memberName))
                        .expect(200)
                        .at("/stops/0"))
                .contains("deploy token 'ci' is deleted");
        assertThat(listed()).contains(memberName + " owner");
    }

    @Test
    void viewerPlansNothingButTheirOwnLeaving() {
        grant("viewer");
        plan(member, "change-role", Map.of("user", memberName, "role", "owner")).expect(403);
        plan(owner, "replace-owner", Map.of("user", memberName)).expect(403);

        operate(member, "remove-member", Map.of("user", memberName));

        assertThat(listed()).containsExactly(ownerName + " owner");
    }

    private Response plan(TestBrowser browser, String operation, Map<String, String> input) {
        return browser.post(operations + operation + "/plan", Map.of("input", input));
    }

    private void operate(TestBrowser browser, String operation, Map<String, String> input) {
        String digest = plan(browser, operation, input).expect(200).at("/digest");
        browser.post(operations + operation + "/run", Map.of("input", input, "digest", digest))
                .expect(200);
    }

    private void grant(String role) {
        owner.send("PUT", members + memberName, Map.of("role", role)).expect(204);
        eventually(() ->
                assertThat(member.get("/api/projects").at("/items/0/role")).isEqualTo(role));
    }

    private void assertCannotManage() {
        List<String> before = listed();
        member.send("PUT", members + memberName, Map.of("role", "owner")).expect(403);
        owner.send("PUT", members + "carol", Map.of("role", "viewer")).expect(204);
        member.delete(members + "carol").expect(403);
        owner.delete(members + "carol").expect(204);
        member.delete("/api/projects/" + project).expect(403);
        member.delete("/api/k8s/apis/statemesh.net/v1alpha1/namespaces/" + project + "/histories/audit.current")
                .expect(403);
        assertThat(listed()).isEqualTo(before);
    }

    private List<String> listed() {
        return owner.get("/api/projects/" + project + "/members")
                .json()
                .path("items")
                .valueStream()
                .map(each ->
                        each.path("user").asText() + " " + each.path("role").asText())
                .toList();
    }

    /** Leaves out the reviews, with which users ask about their own permissions. */
    private List<JsonNode> rules(TestBrowser browser) {
        ObjectNode review =
                Json.object().put("apiVersion", "authorization.k8s.io/v1").put("kind", "SelfSubjectRulesReview");
        review.putObject("spec").put("namespace", project);
        return browser.post("/api/k8s/apis/authorization.k8s.io/v1/selfsubjectrulesreviews", review)
                .json()
                .at("/status/resourceRules")
                .valueStream()
                .filter(rule ->
                        !texts(rule, "resources").stream().allMatch(resource -> resource.startsWith("selfsubject")))
                .toList();
    }

    private static List<String> texts(JsonNode rule, String field) {
        return rule.path(field).valueStream().map(JsonNode::asText).toList();
    }
}
