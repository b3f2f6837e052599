// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Collections;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a user who may write the Roles and RoleBindings of one namespace can grant. */
class RoleGrantsTest {
    private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1";
    private static final String ROLES = RBAC + "/namespaces/shop/roles";
    private static final String BINDINGS = RBAC + "/namespaces/shop/rolebindings";
    private static final String READ_MAPS = "{apiGroups: [''], resources: [configmaps], verbs: [get, list]}";

    @TempDir
    static Path folder;

    private static TestZone zone;

    @BeforeAll
    static void start() {
        zone = TestZone.start(folder);
        zone.namespace("shop");
        zone.namespace("blog");
        zone.user("owner", "owner");
        zone.post(ROLES, role("owner", READ_MAPS + """
                , {apiGroups: [''], resources: [secrets], resourceNames: [own], verbs: [get]},
                  {apiGroups: [rbac.authorization.k8s.io], resources: [roles, rolebindings], verbs: [create, update, patch]}"""));
        zone.post(BINDINGS, binding("owner", "Role", "owner", "{kind: User, name: owner}"));
        zone.post(ROLES, role("stronger", "{apiGroups: [''], resources: [secrets], verbs: [get]}"));
        zone.post(BINDINGS, binding("stronger", "Role", "stronger", "{kind: User, name: auditor}"));
    }

    @AfterAll
    static void stop() {
        zone.close();
    }

    @Test
    void serviceAccountWithoutANamespaceIsInTheBindingsOwn() {
        assertThat(zone.as("owner", "POST", ROLES, role("reader", READ_MAPS)).code())
                .isEqualTo(201);
        assertThat(zone.as(
                                "owner",
                                "POST",
                                BINDINGS,
                                binding("reader", "Role", "reader", "{kind: ServiceAccount, name: courier}"))
                        .code())
                .isEqualTo(201);
        zone.user("own-courier", "system:serviceaccount:shop:courier");
        zone.user("other-courier", "system:serviceaccount:blog:courier");
        assertThat(zone.as("own-courier", "GET", "/api/v1/namespaces/shop/configmaps", null)
                        .code())
                .isEqualTo(200);
        assertThat(zone.as("own-courier", "GET", "/api/v1/namespaces/blog/configmaps", null)
                        .code())
                .isEqualTo(403);
        assertThat(zone.as("other-courier", "GET", "/api/v1/namespaces/shop/configmaps", null)
                        .code())
                .isEqualTo(403);
    }

    @Test
    void clusterRoleBindingStillNeedsTheNamespace() {
        assertThat(zone.post(
                                RBAC + "/clusterrolebindings",
                                binding("any", "ClusterRole", "view", "{kind: ServiceAccount, name: courier}"))
                        .message())
                .contains("subjects[0].namespace: Required value");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{apiGroups: [''], resources: [configmaps], verbs: [delete]}",
                "{apiGroups: [''], resources: [configmaps], verbs: ['*']}",
                "{apiGroups: ['*'], resources: [configmaps], verbs: [get]}",
                "{apiGroups: [''], resources: ['*'], verbs: [get]}",
                "{apiGroups: [''], resources: ['*/status'], verbs: [get]}",
                "{apiGroups: [''], resources: [secrets], verbs: [get]}",
                "{apiGroups: [''], resources: [secrets], resourceNames: [own, other], verbs: [get]}",
                "{apiGroups: [rbac.authorization.k8s.io], resources: [roles], verbs: [escalate, bind]}"
            })
    void roleCannotHoldMoreThanItsAuthor(String rule) {
        assertNotHeld(zone.as("owner", "POST", ROLES, role("wider", rule)));
        assertNotHeld(
                zone.call("owner", "PATCH", ROLES + "/owner", "application/merge-patch+json", role("owner", rule)));
        assertNotHeld(zone.call(
                "owner",
                "PATCH",
                ROLES + "/wider?fieldManager=test",
                "application/apply-patch+yaml",
                "{\"apiVersion\":\"rbac.authorization.k8s.io/v1\",\"kind\":\"Role\","
                        + role("wider", rule).substring(1)));
    }

    @Test
    void strongerRoleCannotBeBoundOrJoined() {
        String owner = "{kind: User, name: owner}";
        assertNotHeld(zone.as("owner", "POST", BINDINGS, binding("new", "Role", "stronger", owner)));
        assertNotHeld(zone.as("owner", "POST", BINDINGS, binding("new", "ClusterRole", "cluster-admin", owner)));
        assertNotHeld(zone.as("owner", "POST", BINDINGS, binding("new", "ClusterRole", "edit", owner)));
        assertNotHeld(zone.as("owner", "PUT", BINDINGS + "/stronger", binding("stronger", "Role", "stronger", owner)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Role", "ClusterRole"})
    void roleThatDoesNotExistYetCannotBeBound(String kind) {
        TestZone.Answer response =
                zone.as("owner", "POST", BINDINGS, binding("early", kind, "future", "{kind: User, name: owner}"));
        assertThat(response.code()).isEqualTo(404);
        assertThat(response.message()).contains("\"future\" not found");
        assertThat(zone.get(BINDINGS + "/early").code()).isEqualTo(404);
    }

    @Test
    void ruleWithTooManyCombinationsIsRefusedUnexpanded() {
        String words = Collections.nCopies(1000, "get").toString();
        TestZone.Answer response = zone.as(
                "owner",
                "POST",
                ROLES,
                role("huge", "{apiGroups: %1$s, resources: %1$s, verbs: %1$s}".formatted(words)));
        assertThat(response.code()).isEqualTo(403);
        assertThat(response.message()).contains("more than 10000 combinations");
    }

    private static void assertNotHeld(TestZone.Answer response) {
        assertThat(response.code()).as(response.message()).isEqualTo(403);
        assertThat(response.message()).contains("permissions not currently held");
    }

    private static String role(String name, String rules) {
        return Manifests.yaml("{metadata: {name: " + name + "}, rules: [" + rules + "]}")
                .toString();
    }

    private static String binding(String name, String kind, String role, String subject) {
        return Manifests.yaml("{metadata: {name: %s}, roleRef: {kind: %s, name: %s}, subjects: [%s]}"
                        .formatted(name, kind, role, subject))
                .toString();
    }
}
