// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.api.run.Run;
import net.statemesh.cli.source.git.Repository;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code deploy} says of sources. Nothing listens where the registry is said to be, so whatever pushed would fail. */
class SourcePlansTest extends SourcesFixture {
    private static final String PACKAGE = "{\"scripts\": {\"start\": \"node server.js\"}}";

    @BeforeAll
    static void nameARegistry() {
        useRegistry("127.0.0.1:1");
    }

    @Test
    void aDryRunShowsThePlanUnderTheFoldersNameAndChangesNothing() throws IOException {
        Path project = project("My_Café.v2", "package.json", PACKAGE, ".nvmrc", "22", ".env", "A=hush");
        Run run = run("deploy", project.toString(), "--dry-run", "--build-arg", "TOKEN=hush");
        assertThat(run.code()).as(run.err()).isZero();
        assertThat(run.out())
                .contains(
                        "package.json: Node 22 (.nvmrc), npm",
                        "FROM docker.io/library/node:22-slim",
                        "ARG TOKEN",
                        ".env is left out")
                .containsPattern("port +8080");
        assertThat(run.err()).contains("my-cafe-v2  project default  would be created");
        assertThat(run.out() + run.err()).doesNotContain("hush");
        assertThat(run("info", "my-cafe-v2").code()).isEqualTo(1);
        assertThat(home.resolve(".cache")).doesNotExist();
    }

    @Test
    void aDryRunBuildsNoDockerfile() throws IOException {
        Path project = project("boxed", "Containerfile", "FROM scratch\nRUN false\n");
        JsonNode plan =
                json("deploy", "--path", project.toString(), "--dry-run").path("build");
        assertThat(plan.path("file").asText()).isEqualTo("Containerfile");
        assertThat(plan.path("dockerfile").asText()).endsWith("RUN false\n");
    }

    @Test
    void gitLfsPointerIsRefusedIfTheBuildReadsIt() throws IOException {
        String pointer = "version https://git-lfs.github.com/spec/v1\noid sha256:" + "0".repeat(64) + "\nsize 4000\n";
        Path site = project("gallery", "index.html", "text", "logo.png", pointer);
        Path boxed = project("plain", "Dockerfile", "FROM scratch\n", ".dockerignore", "*.png", "logo.png", pointer);

        assertThat(run("deploy", site.toString(), "--dry-run").err())
                .contains("'logo.png' is a Git LFS pointer")
                .doesNotContain("would be created");
        assertThat(run("deploy", boxed.toString(), "--dry-run").err())
                .contains("would be created")
                .doesNotContain("LFS");
    }

    @Test
    void thePortOfAnApplicationStays() throws IOException {
        json("deploy", "kept", "--image", "kept:1", "--port", "3000", "--no-wait");
        String project = project("kept", "package.json", PACKAGE).toString();
        assertThat(json("deploy", project, "--dry-run").at("/build/port").asInt())
                .isEqualTo(3000);
        assertThat(json("deploy", project, "--dry-run", "-e", "PORT=4000")
                        .at("/build/port")
                        .asInt())
                .isEqualTo(4000);
    }

    @Test
    void aCommitIsPlannedAsAFolderIs() throws Exception {
        Repository repository = Repository.in(home.resolve("all"));
        String commit = repository.commit("apps/till/package.json", PACKAGE);
        JsonNode result = json("deploy", "--git", repository.folder() + "#main:apps/till", "--dry-run");
        assertThat(result.path("name").asText()).isEqualTo("till");
        assertThat(result.at("/build/start").asText()).isEqualTo("node server.js");
        assertThat(result.at("/build/commit").asText()).isEqualTo(commit);
    }

    @Test
    void theDockerfileOfACommitIsNoFileOfThisMachine() throws Exception {
        Repository repository = Repository.in(home.resolve("linked"));
        Files.createSymbolicLink(
                repository.folder().resolve("Dockerfile"), Files.writeString(home.resolve("secret"), "hush"));
        repository.commit("a", "");
        Run run = run("deploy", "--git", repository.folder().toString(), "--dry-run");
        assertThat(run.err()).contains("The Dockerfile 'Dockerfile' is not a file in");
        assertThat(run.out()).isEmpty();
    }

    @Test
    void aRemoteKeepsZoneProjectAndFlagsButNoneThatHideAFailure() throws Exception {
        Repository repository = Repository.in(home.resolve("till"));
        String path = repository.folder().toString();
        for (String flag : List.of("--no-wait", "--dry-run", "--image=a", "--replica=2")) {
            assertThat(run("apps", "remote", "--path", path, "--", flag).err())
                    .contains("Only deploy flags are accepted after --");
        }
        assertThat(repository.git("remote")).isEmpty();

        assertThat(run("apps", "remote", "--path", path, "--", "--as", "node", "-e", "A=b c")
                        .out())
                .isEqualTo("git push statemesh main\n");
        assertThat(Path.of(repository.git("remote", "get-url", "statemesh"), "hooks/update"))
                .content()
                .contains("statemesh apps deploy --data " + zone.folder()
                        + " till --project default --as node -e 'A=b c' --git ");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "shop --image shop:1 --start-command run|require source code",
                ". --image shop:1|cannot be combined with --image",
                "https://me:hush@127.0.0.1/shop.git|NAME is an address",
                "shop https://me:hush@127.0.0.1/shop.git|127.0.0.1/shop.git",
                "PROJECT --target web|cannot be used with 'package.json'",
                "PROJECT --as go|no project of --as go",
                "PROJECT --pages ../up|--pages is '../up'",
                "PROJECT --build-arg UNSET|no variable of that name",
                "PROJECT/none|is missing"
            })
    void refusesWhatDoesNotFit(String words, String sentence) throws IOException {
        String project = project("shop", "package.json", PACKAGE).toString();
        Run run = run(("deploy --dry-run " + words.replace("PROJECT", project)).split(" ", -1));
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).contains(sentence).doesNotContain("hush");
    }
}
