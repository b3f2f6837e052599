// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import net.statemesh.objects.declaration.Declaration;
import org.junit.jupiter.api.Test;

class PolicyTest extends ServerTest {
    static String policy(String... statements) {
        return ("{'Version':'2012-10-17','Statement':[" + String.join(",", statements) + "]}").replace('\'', '"');
    }

    /** The condition is empty or a JSON object in single quotes. */
    static String statement(String effect, String principal, String action, String keys, String condition) {
        return "{'Effect':'%s','Principal':{'AWS':'%s'},'Action':'%s','Resource':'arn:aws:s3:::photos%s'%s}"
                .formatted(effect, principal, action, keys, condition.isEmpty() ? "" : ",'Condition':" + condition);
    }

    private int status(Declaration.Key key, String method, String rest, String... headers) {
        return s3.to(method, rest).as(key).headers(headers).send().status();
    }

    @Test
    void allowCoversOnlyItsActionAndResource() {
        s3.put("public/a", "text");
        s3.put("private/a", "text");
        s3.configure("policy", policy(statement("Allow", "*", "s3:GetObject", "/public/*", "")));

        assertThat(status(null, "GET", "/public/a")).isEqualTo(200);
        assertThat(List.of(
                        status(null, "GET", "/private/a"),
                        status(null, "GET", "/public/../private/a"),
                        status(null, "GET", "/public/missing"),
                        status(null, "GET", "/public/a?versionId=null"),
                        status(null, "PUT", "/public/a"),
                        status(null, "GET", "")))
                .containsOnly(403);

        s3.to("DELETE", "?policy").send().succeeded();
        assertThat(status(null, "GET", "/public/a")).isEqualTo(403);
    }

    @Test
    void denyOverridesTheKeyInEveryOperation() {
        s3.put("kept/a", "text");
        s3.put("b", "text");
        s3.configure("policy", policy(statement("Deny", "writer", "s3:*", "/kept/*", "")));

        assertThat(List.of(
                        status(TestServer.WRITER, "DELETE", "/kept/a"),
                        status(TestServer.WRITER, "POST", "/kept/a?uploads"),
                        status(TestServer.WRITER, "PUT", "/c", "x-amz-copy-source", "photos/kept%2Fa")))
                .containsOnly(403);
        Response batch = s3.to("POST", "?delete")
                .as(TestServer.WRITER)
                .body("<Delete><Object><Key>kept/a</Key></Object><Object><Key>b</Key></Object></Delete>")
                .send();
        assertThat(batch.all("Code")).containsExactly("AccessDenied");
        assertThat(s3.keys()).containsExactly("kept/a");
    }

    @Test
    void conditionsRestrictListingsAndWrites() {
        s3.configure(
                "policy",
                policy(
                        statement("Allow", "foreigner", "s3:ListBucket", "", "{'StringLike':{'s3:prefix':'shared/*'}}"),
                        statement("Deny", "*", "s3:PutObject", "/*", "{'Null':{'s3:if-none-match':'true'}}")));

        assertThat(status(TestServer.FOREIGN, "GET", "?prefix=shared%2F")).isEqualTo(200);
        assertThat(List.of(
                        status(TestServer.FOREIGN, "GET", "?prefix=s"),
                        status(TestServer.FOREIGN, "GET", ""),
                        status(TestServer.WRITER, "PUT", "/a")))
                .containsOnly(403);
        assertThat(status(TestServer.WRITER, "PUT", "/a", "If-None-Match", "*")).isEqualTo(200);
    }

    @Test
    void adminKeyCanRemoveAPolicyThatDeniesEverything() {
        s3.configure("policy", policy(statement("Deny", "*", "s3:*", "*", "")));

        assertThat(status(TestServer.ADMIN, "GET", "")).isEqualTo(403);
        assertThat(status(TestServer.ADMIN, "DELETE", "?policy")).isEqualTo(204);
        assertThat(status(TestServer.ADMIN, "GET", "")).isEqualTo(200);
    }

    @Test
    void policyThatCannotBeEnforcedLeavesTheOldOneInForce() {
        String valid = policy(statement("Deny", "reader", "s3:GetObject", "/*", ""));
        s3.configure("policy", valid);

        Map.of(
                        "{",
                        "400 MalformedPolicy",
                        valid.replace("photos", "foreign"),
                        "400 MalformedPolicy",
                        valid.replace("GetObject", "GetObjects"),
                        "400 MalformedPolicy",
                        valid.replace("/*", "/${aws:username}/*"),
                        "501 NotImplemented",
                        policy(statement(
                                "Deny", "*", "s3:*", "/*", "{'NotIpAddress':{'aws:SourceIp':'192.0.2.0/24'}}")),
                        "501 NotImplemented")
                .forEach((document, outcome) -> assertThat(
                                s3.to("PUT", "?policy").body(document).send().outcome())
                        .as(document)
                        .isEqualTo(outcome));

        assertThat(s3.to("GET", "?policy").send().text()).isEqualTo(valid);
    }

    @Test
    void policyWithAByteOrderMarkIsAccepted() {
        s3.configure(
                "policy",
                "\ufeff"
                        + policy(statement("Allow", "*", "s3:ListBucket", "", ""))
                                .replace(",", ",\r\n"));

        assertThat(status(null, "GET", "")).isEqualTo(200);
        assertThat(s3.to("GET", "?policy").send().text()).startsWith("{");
    }

    @Test
    void mistakeInAPolicyIsLocated() {
        Map.of("{\n\"Statement\": [],\n}", "at line 3", "{\"Statements\": []}", "Statements", " ", "is empty")
                .forEach((document, cause) -> assertThat(
                                s3.to("PUT", "?policy").body(document).send().text())
                        .contains(cause));
    }
}
