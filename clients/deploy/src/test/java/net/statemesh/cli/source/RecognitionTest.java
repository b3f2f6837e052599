// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import net.statemesh.api.error.StateMeshException;
import net.statemesh.images.ImageErrors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RecognitionTest {
    private static final String STARTS = "{'scripts': {'start': 'node server.js'}}";
    private static final String VITE = "{'scripts': {'build': 'vite build'}, 'devDependencies': {'vite': '7'}}";

    @Test
    void aDockerfileComesFirstThenPagesThenAContainerfile() {
        Project project = Project.node(STARTS, "Containerfile", "");
        assertThat(project.plan().file()).isEqualTo("Containerfile");
        assertThat(project.with("index.html", "").plan().kind()).isEqualTo(SourceKind.PAGES);
        assertThat(project.with("Dockerfile", "").plan().file()).isEqualTo("Dockerfile");
    }

    @Test
    void pagesBesideAPackageStayPagesAndSayHowToChoose() {
        Project project = Project.node(
                VITE, "index.html", "<script type=module src=main.js></script>", "main.js", "import './other.js'");
        assertThat(project.plan().kind()).isEqualTo(SourceKind.PAGES);
        assertThat(project.plan().notes()).singleElement().asString().contains("package.json", "--as node");
        project.kind = SourceKind.NODE;
        assertThat(project.steps().writesPages()).isTrue();
    }

    @Test
    void pagesAreNotRefusedForAPackageThatIsBroken() {
        assertThat(Project.node("{'build': ", "index.html", "hi").plan().kind()).isEqualTo(SourceKind.PAGES);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "src/main.tsx|render(<App/>)",
                "src/main.js|import { createApp } from \"vue\"",
                "main.js|import \"./style.css\""
            })
    void pagesThatNoBrowserCanRunAreBuilt(String script, String text) {
        Project project =
                Project.node(VITE, "index.html", "<script type=\"module\" src=\"/" + script + "\">", script, text);
        assertThat(project.steps().build()).isEqualTo("npm run build");
        project.kind = SourceKind.PAGES;
        assertThat(project.plan().steps()).isNull();
    }

    /** BerriAI/litellm#10839: a project of Python was built as one of Node. */
    @Test
    void aPackageForStylesDoesNotHideTheLanguage() {
        BuildPlan plan = Project.node(VITE, "requirements.txt", "flask", "app.py", "app = Flask(__name__)")
                .plan();
        assertThat(plan.kind()).isEqualTo(SourceKind.PYTHON);
        assertThat(plan.notes()).singleElement().asString().startsWith("package.json is not built: --as node");
    }

    /** buildpacks/pack#1482: an application of Node was built as one of PHP. */
    @Test
    void aLanguageThatStartsNothingDoesNotHideNode() {
        assertThat(Project.node(STARTS, "composer.json", "{}", "Gemfile", "", "requirements.txt", "mkdocs")
                        .plan()
                        .kind())
                .isEqualTo(SourceKind.NODE);
    }

    @Test
    void theStartCommandTellsBetweenLanguages() {
        assertThat(Project.node("{}", "requirements.txt", "", "main.py", "", "Procfile", "web: node web.js")
                        .plan()
                        .kind())
                .isEqualTo(SourceKind.NODE);
    }

    @Test
    void saysWhatWasLookedForAndWhatToAdd() {
        assertThatThrownBy(() -> Project.of("Cargo.toml", "").plan())
                .isInstanceOfSatisfying(StateMeshException.class, e -> {
                    assertThat(e.code()).isEqualTo(ImageErrors.FOLDER);
                    assertThat(String.join("\n", e.evidence()))
                            .contains("Dockerfile", "pom.xml", "go.mod", "Gemfile", "found Cargo.toml");
                    assertThat(e.next()).anyMatch(next -> next.contains("Dockerfile"));
                });
        assertThatThrownBy(() -> Project.node("{}").plan()).isInstanceOfSatisfying(StateMeshException.class, e -> {
            assertThat(e.code()).isEqualTo(SourceErrors.NO_START);
            assertThat(e.next()).contains("--start-command COMMAND");
        });
    }

    @Test
    void whatADockerfileCannotHeedIsRefused() {
        Project project = Project.of("Dockerfile", "");
        project.start = "run";
        assertThatThrownBy(project::plan).hasMessageContaining("cannot be used with 'Dockerfile'");
    }

    /** dokku/dokku#6490 (CRLF), awsdocs/aws-elastic-beanstalk-developer-guide#104 (BOM), heroku/cli#3636 (comments). */
    @Test
    void readsAProcfileAsEditorsSaveIt() {
        BuildPlan plan = Project.node(
                        STARTS,
                        "Procfile",
                        "\uFEFFweb: node web.js --at 0.0.0.0:$PORT\r\n# -t is time\r\n\r\nmail: node mail.js\r\n")
                .plan();
        assertThat(plan.steps().start()).isEqualTo("node web.js --at 0.0.0.0:$PORT");
        assertThat(plan.notes()).singleElement().asString().startsWith("'mail' of the Procfile is not run");
    }

    /** heroku/buildpacks-procfile#73: such lines were taken, and failed when the application started. */
    @ParameterizedTest
    @ValueSource(strings = {"web", "web:", "heroku ps:scale web=1"})
    void refusesALineOfAProcfileThatIsNoProcess(String line) {
        assertThatThrownBy(() ->
                        Project.node(STARTS, "Procfile", "# first\n" + line).plan())
                .hasMessage("'Procfile' has no NAME: COMMAND in line 2.");
    }

    /** railwayapp/nixpacks#28. */
    @Test
    void aWorkerAloneIsStartedAndGetsNoPort() {
        BuildPlan.Steps steps =
                Project.node(STARTS, "Procfile", "worker: node mail.js").steps();
        assertThat(steps.start()).isEqualTo("node mail.js");
        assertThat(steps.port()).isZero();
    }

    @Test
    void whatIsGivenGoesBeforeWhatIsFound() {
        Project project = Project.node(STARTS, "Procfile", "broken");
        project.start = "node other.js";
        project.build = "make";
        project.baseImage = "mirror.example/node:22";
        project.port = 9000;
        assertThat(project.steps().dockerfile())
                .startsWith("FROM mirror.example/node:22\n")
                .contains("sh -c make", "exec node other.js", "ENV PORT=9000")
                .doesNotContain("docker.io");
        project.buildImage = "mirror.example/tools";
        assertThat(project.steps().dockerfile().lines().filter(line -> line.startsWith("FROM")))
                .containsExactly("FROM mirror.example/tools AS build", "FROM mirror.example/node:22");
    }

    @Test
    void commandsAddNoInstructions() {
        Project project = Project.node("{'scripts': {'start': 'node a.js\\nUSER root'}}");
        project.build = "make \\\nUSER root\n# \\";
        assertThat(project.steps().dockerfile().lines().filter(line -> line.startsWith("USER")))
                .last()
                .isEqualTo("USER 65532:65532");
        project.baseImage = "node\nUSER root";
        assertThatThrownBy(project::plan).hasMessageStartingWith("--base-image is");
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = "=>",
            quoteCharacter = '~',
            value = {
                "node a.js => exec node a.js",
                "A=1 B=$PORT node a.js => A=1 B=$PORT exec node a.js",
                "migrate --all && cd web; node a.js => migrate --all && cd web; exec node a.js",
                "exec node a.js => exec node a.js",
                "node a.js | tee log => node a.js | tee log",
                "echo 'a; b' && node a.js => echo 'a; b' && node a.js",
                "A='x y' node a.js => A='x y' node a.js",
                "while true; do work; done => while true; do work; done"
            })
    void theProgramTakesThePlaceOfTheShellWhereThatMeansTheSame(String start, String run) {
        Project project = Project.node("{}");
        project.start = start;
        assertThat(project.steps().dockerfile()).contains("CMD [\"/bin/sh\", \"-c\", \"" + run + "\"]");
    }
}
