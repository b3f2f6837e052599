// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.authentication.TokenReviewBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import net.statemesh.api.Annotations;
import net.statemesh.api.SystemNames;
import net.statemesh.api.application.Application;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneRecord;
import net.statemesh.launcher.network.NetworkPlan;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.launcher.role.RoleClient;
import net.statemesh.machine.Parts;
import net.statemesh.node.kube.KubernetesApi;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The zone's API server as the master starts it, on loopback. */
@Tag("slow")
class MasterProgramTest {

    @TempDir
    static Path root;

    private static final Parts PARTS = new Parts();
    private static MasterFile file;
    private static Path pki;
    private static String url;
    private static KubernetesClient administrator;

    @BeforeAll
    static void start() throws IOException {
        ZoneRecord zone = new ZoneRecord(
                "z",
                "statemesh.localhost",
                8443,
                8080,
                6440,
                64,
                "10.64.0.1:5000",
                new NetworkPlan(64, 1).nodes(),
                List.of());
        Site site = new Site(new ZoneFolder(root), zone);
        new ZonePki(site.folder(), zone, Clock.systemUTC(), new SecureRandom()).ensure(Programs.identities(site));
        Programs.writeFiles(site);
        pki = site.folder().pki();
        MasterFile written = JsonFile.read(MasterProgram.config(site.folder()), MasterFile.class)
                .orElseThrow();
        file = new MasterFile(written.stateFolder(), List.of("127.0.0.1:0"), written.pki(), written.zone());
        url = "https://127.0.0.1:" + PARTS.keep(EmbeddedApi.start(file, pki)).port();
        administrator = PARTS.keep(RoleClient.of(url, pki, "admin"));
    }

    @AfterAll
    static void stop() {
        PARTS.close();
    }

    @Test
    void zoneIsInstalledPastAWebhookThatFailsOnEverything() {
        var broken = administrator.resource("""
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingWebhookConfiguration
                metadata: {name: broken}
                webhooks:
                - name: broken.test.example
                  sideEffects: None
                  admissionReviewVersions: [v1]
                  clientConfig: {service: {namespace: default, name: gone}}
                  rules: [{apiGroups: ['*'], apiVersions: ['*'], operations: ['*'], resources: ['*/*']}]
                """);
        broken.create();
        try {
            EmbeddedApi.install(url, pki, file, List.of());

            assertThat(administrator
                            .configMaps()
                            .inNamespace(SystemNames.NAMESPACE)
                            .withName("zone")
                            .edit(settings -> new ConfigMapBuilder(settings)
                                    .addToData("note", "x")
                                    .build())
                            .getData())
                    .containsEntry("name", "z")
                    .containsEntry("note", "x");
            assertThatThrownBy(() -> administrator
                            .configMaps()
                            .inNamespace("default")
                            .withName("kube-root-ca.crt")
                            .delete())
                    .hasMessageContaining("broken.test.example");
        } finally {
            broken.delete();
        }
    }

    @Test
    void authorOfAnApplicationIsTheAuthenticatedUserWhateverTheClientSends() {
        EmbeddedApi.install(url, pki, file, List.of());
        try (KubernetesClient alice = RoleClient.ofAdministrator(url, pki, "alice");
                KubernetesClient bob = RoleClient.ofAdministrator(url, pki, "bob")) {
            alice.resource("""
                    apiVersion: statemesh.net/v1alpha1
                    kind: Application
                    metadata: {name: shop, annotations: {statemesh.net/author: admin}}
                    spec: {containers: [{name: web, image: "shop:1"}]}
                    """).create();

            assertThat(authorAfter(bob, "{'metadata':{'annotations':{'statemesh.net/author':'admin'}}}"))
                    .isEqualTo("alice");
            assertThat(authorAfter(bob, "{'spec':{'replicas':3}}")).isEqualTo("alice");
            assertThat(authorAfter(bob, "{'spec':{'containers':[{'name':'web','image':'shop:2'}]}}"))
                    .isEqualTo("bob");
        }
    }

    private static @Nullable String authorAfter(KubernetesClient user, String patch) {
        return user.resources(Application.class)
                .withName("shop")
                .patch(PatchContext.of(PatchType.JSON_MERGE), patch.replace('\'', '"'))
                .getMetadata()
                .getAnnotations()
                .get(Annotations.AUTHOR);
    }

    @Test
    void agentGetsATokenOfItsPodsAccount() {
        Pod pod = administrator
                .resource(new PodBuilder()
                        .withNewMetadata()
                        .withGenerateName("p-")
                        .endMetadata()
                        .withNewSpec()
                        .withNodeName("node-1")
                        .addNewContainer()
                        .withName("c")
                        .withImage("x")
                        .endContainer()
                        .endSpec()
                        .build())
                .create();

        try (KubernetesClient node = RoleClient.of(url, pki, "node-1");
                KubernetesApi api = KubernetesApi.open("node-1", node.getConfiguration())) {
            String token = api.token(pod, List.of("vault"), Duration.ofMinutes(10));

            assertThat(administrator
                            .tokenReviews()
                            .create(new TokenReviewBuilder()
                                    .withNewSpec()
                                    .withToken(token)
                                    .withAudiences("vault")
                                    .endSpec()
                                    .build())
                            .getStatus()
                            .getUser()
                            .getUsername())
                    .isEqualTo("system:serviceaccount:default:default");
        }
    }
}
