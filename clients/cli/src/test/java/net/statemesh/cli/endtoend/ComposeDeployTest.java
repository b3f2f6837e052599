// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.EnvVariable;
import net.statemesh.api.project.Project;
import net.statemesh.api.run.Run;
import net.statemesh.cli.compose.Stack;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

class ComposeDeployTest extends EndToEndFixture {
    private static final String SHOP = """
            services:
              web:
                image: web:1
                ports: [{target: 80, app_protocol: http}]
                depends_on: {migrate: {condition: service_completed_successfully}}
              migrate: {image: "${MIGRATE:-done:1}", depends_on: [db]}
              db:
                image: db:1
                container_name: store
                ports: ["5432:5432"]
                environment: [DB_PASSWORD]
            """;

    private KubernetesClient client;
    private SharedIndexInformer<Pod> endings;
    private String project;

    @BeforeEach
    void projectWhoseRunsEnd(TestInfo test) throws IOException {
        project = "p" + Integer.toHexString(test.getDisplayName().hashCode());
        assertThat(run("projects", "create", project).code()).isZero();
        Config config =
                Config.fromKubeconfig(zone.folder().resolve("kubeconfig").toFile());
        config.setClientKeyAlgo("EC");
        config.setNamespace(project);
        client = new KubernetesClientBuilder().withConfig(config).build();
        endings = client.pods().withLabel(net.statemesh.api.run.Run.LABEL).inform(new Endings(client));
        Files.writeString(home.resolve(".env"), "DB_PASSWORD=hush-1");
    }

    @AfterEach
    void close() {
        endings.close();
        client.close();
    }

    @Test
    void servicesComeInTheirOrderAndASecondDeployChangesOnlyWhatChanged() throws IOException {
        Run plan = compose(SHOP, "--dry-run", "-o", "yaml");
        assertThat(plan.err())
                .contains("service/store", "web  project " + project + "  would be created", "migrate  would run once");
        assertThat(plan.out() + plan.err()).doesNotContain("hush");
        assertThat(everything()).isEmpty();

        Run first = compose(SHOP);
        assertThat(first.code()).as(first.err()).isZero();
        assertThat(first.err())
                .containsSubsequence(
                        "compose.yaml:10: services.db.ports[0]: it gets no public address",
                        "✓ db  serving",
                        "migrate  project",
                        "✓ migrate  completed  ",
                        "web  project",
                        "✓ web  serving")
                .doesNotContain("hush");
        assertThat(first.out().lines()).singleElement().asString().startsWith("https://web-");
        assertThat(client.services().list().getItems())
                .extracting(service -> service.getMetadata().getName() + " "
                        + service.getSpec().getClusterIP())
                .containsExactlyInAnyOrder("web None", "migrate None", "db None", "store None");

        List<String> before = everything();
        Run second = compose(SHOP, "-o", "json");
        assertThat(new ObjectMapper().readTree(second.out()).findValuesAsText("change"))
                .hasSize(7)
                .containsOnly("unchanged");
        assertThat(second.err()).contains("✓ migrate  completed before");
        assertThat(everything()).isEqualTo(before);

        Files.writeString(home.resolve(".env"), "DB_PASSWORD=hush-2");
        assertThat(compose(SHOP).err())
                .contains("db  project " + project + "  updated", "web  project " + project + "  unchanged")
                .doesNotContain("hush");
    }

    @Test
    void aMigrationThatFailsHoldsBackWhatNeedsItAndRunsAgain() throws IOException {
        Files.writeString(home.resolve(".env"), "MIGRATE=fails:1");
        for (int attempt = 1; attempt <= 2; attempt++) {
            Run failed = compose(SHOP);
            assertThat(failed.code()).isEqualTo(2);
            assertThat(failed.err()).contains("'migrate' did not complete: it exited with code 3");
            assertThat(client.resources(net.statemesh.api.run.Run.class).list().getItems())
                    .hasSize(attempt);
        }
        assertThat(everything()).contains("Application db").doesNotContain("Application web");
    }

    @Test
    void whatCannotBeKeptIsNamedLineByLineAndNothingIsWritten() throws IOException {
        Run refused = compose(SHOP + "    privileged: true\n    volumes: [/dev:/dev]\n");
        assertThat(refused.code()).isEqualTo(1);
        assertThat(refused.err())
                .contains(
                        "2 problems",
                        "compose.yaml:12: services.db.privileged",
                        "compose.yaml:13: services.db.volumes[0]");
        assertThat(everything()).isEmpty();
    }

    @Test
    void servicesThatLeftTheFileAreNamedAndRemovedOnRequest() throws IOException {
        String kept = "services:\n  web: {image: 'web:1', expose: [80]%s}\n";
        compose(kept.formatted(", container_name: www") + "  old: {image: 'old:1', environment: [DB_PASSWORD]}");
        String now = kept.formatted(", x-statemesh: {fixed_address: true}");
        assertThat(compose(now).err()).contains("application/old is no longer in the file", "removed  service/www");
        assertThat(client.services().withName("web").get().getSpec().getClusterIP())
                .startsWith("10.64.");
        assertThat(compose(now, "--remove-orphans", "--dry-run").err()).contains("application/old  would be removed");
        assertThat(everything()).contains("Application old");
        assertThat(compose(now, "--remove-orphans").code()).isZero();
        await().untilAsserted(() -> assertThat(everything()).containsExactly("Application web", "Service web"));
    }

    @Test
    void orphansReleaseTheirQuotaForADeployThatDoesNotWait() throws IOException {
        String file = "services: {%s: {image: 'web:1'}}";
        Resource<Project> stored = client.resources(Project.class).withName(project);
        stored.patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"quota\": {\"pods\": 1}}}");
        assertThat(compose(file.formatted("old")).code()).isZero();
        await().until(() -> stored.get().getStatus().usage().pods() == 1);

        assertThat(compose(file.formatted("web"), "--no-wait").err()).contains("SM-ROLLOUT-005");
        assertThat(compose(file.formatted("web"), "--remove-orphans").err()).contains("SM-ROLLOUT-005");
        assertThat(compose(file.formatted("web"), "--no-wait", "--remove-orphans")
                        .err())
                .contains("removed  application/old");
    }

    @Test
    void whatOthersHaveDeployedIsNotTakenOverAndNoServiceIsPartedFromItsData() throws IOException {
        String file = "name: %s\nvolumes: {data: }\nservices: {%s: {image: 'db:1', volumes: ['data:/data']}}";
        assertThat(compose(file.formatted("one", "db"), "--no-wait").code()).isZero();
        assertThat(compose(file.formatted("other", "db")).err())
                .contains("application/db is there already, from the compose project 'one'");
        assertThat(compose(file.formatted("one", "renamed")).err())
                .contains("the volume would start empty", "name: db-data");
        assertThat(everything()).containsExactly("Application db", "Service db");
    }

    @Test
    void anEmptyVolumeReplacesOneWithDataOnlyOnRequest() throws IOException {
        String file = "volumes: {%1$s: }\nservices: {pad: {image: 'pad:1', volumes: ['%1$s:/srv/pages']}}";
        compose(file.formatted("pages"), "--no-wait");
        await().until(() ->
                client.persistentVolumeClaims().withName("pad-pages").get() != null);

        for (Run refused : List.of(
                compose(file.formatted("sheets"), "--dry-run"),
                compose(file.formatted("sheets"), "--no-wait"),
                run("deploy", "pad", "--volume", "sheets:/srv/pages:1Gi", "--no-wait", "--project", project))) {
            assertThat(refused.err())
                    .contains(
                            "SM-ROLLOUT-023",
                            "'pad-pages' at /srv/pages",
                            "'pad-sheets' at /srv/pages would start empty");
        }
        assertThat(application("pad").getSpec().volumes().getFirst().name()).isEqualTo("pages");

        assertThat(compose(file.formatted("sheets"), "--no-wait", "--replace-volumes")
                        .err())
                .contains("unmounts the volume 'pad-pages'");
        assertThat(application("pad").getSpec().volumes().getFirst().name()).isEqualTo("sheets");
        assertThat(compose(file.formatted("pages"), "--no-wait").code()).isZero();
    }

    @Test
    void theFileDeploysAgainAfterARollbackOrADeployByFlags() throws IOException {
        String file = "services: {web: {image: 'web:%s'}}";
        compose(file.formatted(1));
        compose(file.formatted(2));
        for (String change : List.of("apps rollback web", "apps deploy web -e A=1")) {
            assertThat(run((change + " --project " + project).split(" ", -1)).code())
                    .isZero();
            assertThat(application("web").getMetadata().getLabels()).containsEntry(Stack.WORKLOAD_LABEL, "web");
        }
        assertThat(compose(file.formatted(3)).code()).isZero();
    }

    @Test
    void aDeployKeepsWhatWasAttachedToAService() throws IOException {
        String file =
                "services: {git: {image: 'git:1', ports: [{target: 3000, app_protocol: http}], environment: {%s: a}}}";
        compose(file.formatted("FIRST"), "--no-wait");
        succeed("databases", "create", "pg", "--no-wait", "--project", project);
        succeed(
                "deploy",
                "git",
                "--database",
                "pg",
                "--rule",
                "allowFrom=192.0.2.0/24",
                "--no-wait",
                "--project",
                project);

        Run again = compose(file.formatted("SECOND"), "--no-wait");

        assertThat(again.err())
                .contains("git  keeps what other commands have set: entrypoints[3000], env[DATABASE_URL]");
        assertThat(application("git").getSpec().containers().getFirst().env())
                .extracting(EnvVariable::name)
                .containsExactly("SECOND", "DATABASE_URL");
        assertThat(application("git").getSpec().entrypoints().getFirst().rules().allowFrom())
                .hasSize(1);
        assertThat(compose(file.formatted("SECOND"), "--no-wait").err())
                .contains("git  project " + project + "  unchanged");
    }

    @Test
    void aPortIsPublicOnlyIfTheFileSaysSoOrItIsPublicAlready() throws IOException {
        String file = "services: {tool: {image: adminer, %s}}";
        String published = file.formatted("ports: ['8080:8080']");
        assertThat(compose(published, "--no-wait").err()).contains("it gets no public address", "app_protocol: http");
        assertThat(application("tool").getSpec().entrypoints()).isEmpty();

        compose(file.formatted("ports: [{target: 8080, app_protocol: http}]"), "--no-wait");
        assertThat(compose(published, "--no-wait").err()).contains("keeps its public https address");
        assertThat(application("tool").getSpec().entrypoints()).hasSize(1);

        compose(file.formatted("expose: [8080]"), "--no-wait");
        assertThat(application("tool").getSpec().entrypoints()).isEmpty();
    }

    @Test
    void aServiceThatLostItsLabelsInAnEarlierVersionIsAdopted() throws IOException {
        compose("services: {web: {image: 'web:1'}}");
        client.resource(application("web"))
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\":{\"labels\":null}}");
        assertThat(compose("services: {web: {image: 'web:2'}}").code()).isZero();
    }

    @Test
    void thePlanSaysWhatTheDeployDoesToAutoscaling() throws IOException {
        String file = "services: {web: {image: 'web:1', ports: [{target: 8080, app_protocol: http}]}}";
        compose(file);
        assertThat(run("apps", "scale", "web", "--max", "4", "--requests", "20", "--project", project)
                        .code())
                .isZero();
        assertThat(compose(file, "--dry-run").err()).contains("web  project " + project + "  would be unchanged");
        assertThat(run("apps", "deploy", "web", "--replicas", "2", "--project", project)
                        .err())
                .contains("- autoscaling");
        assertThat(application("web").getSpec().autoscaling()).isNull();
    }

    @Test
    void anEnvFileGoesIntoASecretOfASingleApplication() {
        Run deployed = run(
                "apps",
                "deploy",
                "web",
                "--image",
                "web:1",
                "--env-file",
                home.resolve(".env").toString(),
                "--project",
                project);
        assertThat(deployed.err()).contains("DB_PASSWORD").doesNotContain("hush");
        String secret = application("web")
                .getSpec()
                .containers()
                .getFirst()
                .env()
                .getFirst()
                .secret()
                .name();
        assertThat(client.secrets().withName(secret).get().getData()).containsOnlyKeys("DB_PASSWORD");
    }

    private Application application(String name) {
        return client.resources(Application.class).withName(name).get();
    }

    @Test
    void theOverrideIsReadWithTheFolderAndNamedWithTheFile() throws IOException {
        Files.writeString(home.resolve("compose.override.yaml"), "services: {web: {image: 'web:2'}}");
        assertThat(compose("services: {web: {image: 'web:1'}}", "--dry-run").err())
                .contains("compose.override.yaml is not read", "web:1");
        assertThat(run("apps", "deploy", "-f", home.toString(), "--project", project, "--dry-run")
                        .err())
                .contains("web:2")
                .doesNotContain("not read");
    }

    private Run compose(String text, String... flags) throws IOException {
        Path file = Files.writeString(home.resolve("compose.yaml"), text);
        return run(Stream.concat(
                        Stream.of("apps", "deploy", "-f", file.toString(), "--project", project), Stream.of(flags))
                .toArray(String[]::new));
    }

    private List<String> everything() {
        return Stream.of(
                        client.resources(Application.class).list().getItems(),
                        client.resources(net.statemesh.api.run.Run.class).list().getItems(),
                        client.services().list().getItems(),
                        client.secrets().list().getItems())
                .<HasMetadata>flatMap(List::stream)
                .map(object -> object.getKind() + " " + object.getMetadata().getName())
                .toList();
    }

    /** Ends the pod of a run once its node has said that it runs: with 3 for the image {@code fails}, else with 0. */
    private record Endings(KubernetesClient client) implements ResourceEventHandler<Pod> {
        @Override
        public void onAdd(Pod pod) {
            if (pod.getStatus() == null || !"Running".equals(pod.getStatus().getPhase())) {
                return;
            }
            boolean fails = pod.getSpec().getContainers().getFirst().getImage().startsWith("fails");
            client.resource(pod)
                    .editStatus(now -> now.edit()
                            .editStatus()
                            .withPhase(fails ? "Failed" : "Succeeded")
                            .editFirstContainerStatus()
                            .withNewState()
                            .withNewTerminated()
                            .withExitCode(fails ? 3 : 0)
                            .endTerminated()
                            .endState()
                            .endContainerStatus()
                            .endStatus()
                            .build());
        }

        @Override
        public void onUpdate(Pod before, Pod pod) {
            onAdd(pod);
        }

        @Override
        public void onDelete(Pod pod, boolean unknown) {
            // it has ended before
        }
    }
}
