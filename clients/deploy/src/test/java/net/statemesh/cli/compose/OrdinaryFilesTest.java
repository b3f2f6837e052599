// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Quantity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.Mounts;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.local.DiskTree;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Keys that most compose files have, and that a zone has to accept as they are written. */
class OrdinaryFilesTest {
    private static ApplicationSpec web(ProjectFolder folder) {
        return ProjectFolder.workload(folder.stack(), "web").spec();
    }

    @ParameterizedTest
    @CsvSource({
        "./state:/var/lib/notes, state, /var/lib/notes",
        "./data/db:/pg, data-db, /pg",
        "./config:/config, config, /config",
        "~/minecraft_data:/data, minecraft-data, /data",
        "/srv/wiki:/wiki, wiki, /wiki",
        "/var/lib/mysql, var-lib-mysql, /var/lib/mysql"
    })
    void aDataFolderBecomesAVolume(String mount, String name, String path) {
        assertThat(web(ProjectFolder.ofWeb("volumes: ['" + mount + "']")).volumes())
                .containsExactly(new Mounts.Volume(name, path, new Quantity("10Gi"), null, false));
    }

    @Test
    void aFlatFolderWithTooManyFilesIsRefused(@TempDir Path root) throws IOException {
        Path site = Files.createDirectory(root.resolve("site"));
        for (int i = 0; i < 10_001; i++) {
            Files.createFile(site.resolve("page" + i));
        }
        Map<String, String> texts =
                Map.of("compose.yaml", "{name: shop, services: {web: {image: web, volumes: ['./site:/site:ro']}}}");
        ComposeProject project = ComposeProject.read(
                new ComposeProject.Input(texts, root, List.of(), Map.of(), root.resolve("home")), new DiskTree());
        Value mount = project.get("services", "web", "volumes").items().getFirst();

        assertThat(new BindMount(project.files(), mount).use().getClass()).isEqualTo(BindMount.Nothing.class);
        assertThat(project.findings().list()).singleElement().asString().contains("more than 10000 files");
    }

    @Test
    void aDataFolderWithLocalFilesIsTheSameVolumeAndSaysThatItStartsEmpty() {
        ProjectFolder used = ProjectFolder.ofWeb("volumes: [./data:/app/data]").file("data/app.db", "rows");
        assertThat(web(used)).isEqualTo(web(ProjectFolder.ofWeb("volumes: [./data:/app/data]")));
        assertThat(used.notes()).singleElement().asString().contains("local files are not copied");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "./src:/app/src",
                ".:/data",
                "/etc/pihole:/etc/pihole",
                "/var/log:/logs",
                "~:/data",
                "./app.conf:/etc/app.conf"
            })
    void sourceCodeHostFoldersAndMissingFilesDoNot(String mount) {
        assertThat(ProjectFolder.ofWeb("volumes: ['" + mount + "']")
                        .file("src/a.js", "")
                        .stops())
                .hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"./data:/data", "./data:/data:ro", "./data/inner:/data"})
    void aDataFolderIsNotSilentlySplitBetweenTwoServices(String second) {
        assertThat(ProjectFolder.of("services: {a: {image: a, volumes: [./data:/data]}, b: {image: b, volumes: ['"
                                + second + "']}}")
                        .stops())
                .singleElement()
                .asString()
                .contains("services.b.volumes[0]: 'a' has this volume");
    }

    @Test
    void aMissingConfigurationFolderIsEmptyAndAMaskForDependenciesIsIgnored() {
        ApplicationSpec web = web(ProjectFolder.ofWeb("volumes: ['./conf.d:/etc/app/conf.d:ro', /app/node_modules]"));
        assertThat(web.scratch()).extracting(Mounts.Scratch::path).containsExactly("/etc/app/conf.d");
        assertThat(web.volumes()).isEmpty();
    }

    @Test
    void aLargeMountIsAddedToTheImageUnlessItHoldsASecret() {
        ProjectFolder folder = ProjectFolder.ofWeb("volumes: [./site:/srv:ro]").file("site/big", "x".repeat(300_000));
        assertThat(ProjectFolder.workload(folder.stack(), "web").build().layer())
                .isEqualTo(new Build.Layer("web:1", Map.of("/srv", ProjectFolder.ROOT.resolve("site"))));
        assertThat(folder.file("site/tls.key", "").stops())
                .singleElement()
                .asString()
                .contains("site/tls.key");
    }

    @Test
    void userNamesAndStopSignalsAreKept() {
        assertThat(ProjectFolder.container(
                        ProjectFolder.ofWeb("user: www-data:root\nstop_signal: int")
                                .stack(),
                        "web"))
                .extracting(ContainerSpec::user, ContainerSpec::stopSignal)
                .containsExactly("www-data:0", "SIGINT");
    }

    @Test
    void namesWithUnderscoresGetTheServicesThatTheyResolveTo() {
        Stack stack = ProjectFolder.of(
                        "services: {my_db: {image: a, container_name: shop_db}, web: {image: a, environment: [DB_HOST=my_db]}}")
                .stack();
        assertThat(ProjectFolder.workload(stack, "my-db").reach().names()).containsExactly("my-db", "shop-db");
        assertThat(stack.findings()).isEmpty();
    }

    @Test
    void anExistingClusterRefusesWhatItsKubeletsAndDnsWouldIgnore() {
        ComposeProject project = ProjectFolder.of("""
                services:
                  my_db: {image: a}
                  web: {image: a, environment: [DB_HOST=my_db], user: app, stop_signal: SIGINT}
                """).read();
        Stack stack = Translation.of(
                project,
                List.of(),
                null,
                new ZoneSettings("z", "example.net", 443, 80, ""),
                false,
                PublicPorts.NONE,
                (service, data) -> service);
        assertThat(stack.findings())
                .filteredOn(Finding::stops)
                .extracting(finding -> finding.place().path())
                .containsExactlyInAnyOrder("services.my_db", "services.web.user", "services.web.stop_signal");
    }

    @Test
    void anEnvFileNeverLosesPartOfAValueSilently() {
        ProjectFolder folder = ProjectFolder.of("")
                .file("good", "A='x$hush'\nexport B=\"${A}!\"")
                .file("bad", "A=x$hush");
        Function<String, Map<String, String>> read =
                name -> EnvFiles.read(List.of(ProjectFolder.ROOT.resolve(name)), ProjectFolder.ROOT, folder);
        assertThat(read.apply("good")).isEqualTo(Map.of("A", "x$hush", "B", "x$hush!"));
        assertThatThrownBy(() -> read.apply("bad"))
                .isInstanceOfSatisfying(
                        StateMeshException.class,
                        e -> assertThat(e.evidence())
                                .singleElement()
                                .asString()
                                .startsWith("bad:1: A: ")
                                .doesNotContain("hush"));
    }
}
