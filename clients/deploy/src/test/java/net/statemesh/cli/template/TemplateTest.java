// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.EnvVariable;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.compose.SecretKeeper;
import net.statemesh.cli.compose.Translation;
import net.statemesh.cli.compose.Workload;
import net.statemesh.cli.deploy.DeployFiles;
import org.junit.jupiter.api.Test;

class TemplateTest {
    private static final ZoneSettings ZONE = new ZoneSettings("one", "example.test", 8443, 8080, "registry.test");
    private static final String VALID = """
            x-template: {title: Notes, description: Takes notes., secrets: [API_KEY]}
            services:
              ${INSTANCE}:
                image: notes:1
            """;

    @Test
    void everyBuiltInTemplateTranslatesWithoutFindingsOnBothEngines() {
        assertThat(TemplateCatalog.BUILT_IN).hasSize(10).allSatisfy(name -> {
            Template template = builtIn(name);
            assertThat(template.check(ZONE, true)).isEmpty();
            assertThat(template.check(ZONE, false)).isEmpty();
        });
    }

    @Test
    void everyBuiltInImageHasAVersionTag() {
        assertThat(TemplateCatalog.BUILT_IN)
                .flatMap(name -> workloads(builtIn(name), name, (service, _) -> service))
                .map(workload -> workload.spec().containers().getFirst().image())
                .allSatisfy(image ->
                        assertThat(image).matches(".+:\\d+(\\.\\d+)*(-[a-z]+)?").doesNotContain("latest"));
    }

    @Test
    void everyPublicServiceHasAGeneratedAdministratorSecretAndAHealthCheck() {
        assertThat(TemplateCatalog.BUILT_IN).allSatisfy(name -> {
            Template template = builtIn(name);
            Map<String, Map<String, byte[]>> stored = new HashMap<>();
            List<Workload> workloads = workloads(template, name, (service, data) -> {
                stored.put(service, data);
                return service;
            });

            assertThat(workloads)
                    .filteredOn(each -> !each.spec().entrypoints().isEmpty())
                    .singleElement()
                    .satisfies(each -> {
                        assertThat(each.name()).isEqualTo(name);
                        assertThat(each.spec().containers().getFirst().readinessProbe())
                                .isNotNull();
                    });
            assertThat(template.secrets())
                    .filteredOn(secret -> secret.startsWith("ADMIN_"))
                    .singleElement()
                    .satisfies(secret -> {
                        assertThat(template.notes()).contains(secret);
                        assertThat(stored.getOrDefault(name, Map.of()).values())
                                .map(value -> new String(value, StandardCharsets.UTF_8))
                                .contains(generated(secret));
                    });
        });
    }

    @Test
    void instanceHasItsOwnNamesAndPublishesOnlyItsMainService() {
        List<Workload> workloads = workloads(builtIn("ghost"), "blog", (service, _) -> service);

        assertThat(workloads)
                .map(each -> each.name() + " " + each.spec().entrypoints().size())
                .containsExactly("blog-db 0", "blog 1");
        assertThat(workloads.getLast().spec().containers().getFirst().env())
                .contains(
                        EnvVariable.of("url", "https://$(INGRESS_DOMAIN):8443"),
                        EnvVariable.of("database__connection__host", "blog-db"));
    }

    @Test
    void mistakesAreNamed() {
        Map.of(
                        VALID.replace("title", "titel"),
                        "x-template.title is missing",
                        VALID.replace("API_KEY", "SEED"),
                        "has 'SEED'",
                        VALID.replace("[API_KEY]", "API_KEY"),
                        "must be a list",
                        VALID + "  db: {image: db}",
                        "and the others",
                        VALID + "    working_dir: /${API_KEY}",
                        "viewers can read",
                        VALID + "    privileged: true",
                        "privileged",
                        VALID + "#".repeat(Template.MAX_BYTES),
                        "at most 32 KiB",
                        "",
                        "one YAML document")
                .forEach((text, fault) -> assertThatThrownBy(
                                () -> Template.parse("notes", text).check(ZONE, true))
                        .isInstanceOfSatisfying(
                                StateMeshException.class,
                                e -> assertThat(e.evidence().toString()).contains(fault)));
    }

    @Test
    void errorsNameTheFileThatWasRead() {
        for (String mistake : List.of("    ports: [", "    privileged: true")) {
            Map.of("../drafts/mine.yml", "mine.yml", "standard input", "standard input")
                    .forEach((source, shown) -> assertThatThrownBy(
                                    () -> Template.parse("notes", VALID + mistake, source)
                                            .check(ZONE, true))
                            .isInstanceOfSatisfying(
                                    StateMeshException.class,
                                    e -> assertThat(e.getMessage() + e.evidence())
                                            .contains(shown)
                                            .doesNotContain("notes.yaml")));
        }
    }

    private static Template builtIn(String name) {
        return Template.parse(name, TemplateCatalog.builtIn(name));
    }

    private static String generated(String secret) {
        return "generated-" + secret;
    }

    private static List<Workload> workloads(Template template, String instance, SecretKeeper keeper) {
        Map<String, String> values =
                template.secrets().stream().collect(Collectors.toMap(secret -> secret, TemplateTest::generated));
        DeployFiles files = template.files(instance, values, ZONE);
        return Translation.of(files.compose(), List.of(), null, ZONE, keeper).workloads();
    }
}
