// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import net.statemesh.api.error.StateMeshException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** All but Node, which has a test of its own. */
class LanguagesTest {
    @ParameterizedTest
    @CsvSource({
        "<java.version>17</java.version>,17",
        "<maven.compiler.source>1.8</maven.compiler.source>,8",
        "<maven.compiler.release>${jdk}</maven.compiler.release><jdk>22</jdk>,25",
        "<!-- <java.version>11</java.version> -->,21",
        "<java.version>${java.version}</java.version>,21"
    })
    void mavenBuildsWithTheJavaOfThePom(String properties, String version) {
        assertThat(Project.of("pom.xml", "<project><properties>" + properties + "</properties></project>")
                        .image())
                .isEqualTo("maven:3-eclipse-temurin-" + version);
    }

    @Test
    void aPomReadsNoOtherFile(@TempDir Path folder) throws IOException {
        Path other = Files.writeString(folder.resolve("other"), "11");
        String pom = "<!DOCTYPE project [<!ENTITY v SYSTEM '" + other.toUri()
                + "'>]><project><properties><java.version>&v;</java.version></properties></project>";
        assertThatThrownBy(() -> Project.of("pom.xml", pom).plan())
                .hasMessageStartingWith("'pom.xml' is not valid XML");
    }

    /** vaadin/quarkus#46: gradlew came without the right to be run. */
    @Test
    void gradleNeedsNoScriptOfItsWrapper() {
        BuildPlan.Steps steps = Project.of(
                        "build.gradle.kts",
                        "plugins { id(\"org.springframework.boot\") }\njava { toolchain { languageVersion = JavaLanguageVersion.of(17) } }",
                        "gradle/wrapper/gradle-wrapper.jar",
                        "")
                .steps();
        assertThat(steps.buildImage()).endsWith("eclipse-temurin:17-jdk");
        assertThat(steps.build())
                .startsWith("java -cp gradle/wrapper/gradle-wrapper.jar")
                .endsWith("assemble");
    }

    /** railwayapp/nixpacks#450: a Procfile's java and jar were not there. */
    @Test
    void aProcfileFindsWhatGradleHasBuilt() {
        BuildPlan.Steps steps = Project.of(
                        "build.gradle",
                        "",
                        "Procfile",
                        "web: java -jar build/libs/a.jar",
                        "system.properties",
                        "java.runtime.version = \"11\"")
                .steps();
        assertThat(steps.baseImage()).endsWith("eclipse-temurin:11-jre");
        assertThat(steps.dockerfile()).endsWith(" /app /app\n").doesNotContain("app.jar");
    }

    /** railwayapp/nixpacks#367 (settings in a folder), #204 (lower case), #384 (Poetry without requirements.txt). */
    @Test
    void djangoIsFoundByItsFiles() {
        BuildPlan plan = Project.of(
                        "pyproject.toml",
                        "[tool.poetry.dependencies]\npython = \"^3.10\"\ndjango = \"5\"",
                        "poetry.lock",
                        "",
                        "manage.py",
                        "",
                        "shop/wsgi.py",
                        "",
                        "shop/settings/base.py",
                        "STATIC_ROOT = 's'\nALLOWED_HOSTS = []")
                .plan();
        assertThat(plan.steps().start()).endsWith("0.0.0.0:$PORT shop.wsgi:application");
        assertThat(plan.steps().install()).contains("poetry export").endsWith(" gunicorn");
        assertThat(plan.steps().build()).contains("collectstatic");
        assertThat(plan.notes()).singleElement().asString().startsWith("ALLOWED_HOSTS in shop/settings/base.py");
    }

    /** railwayapp/nixpacks#690: as PowerShell writes {@code pip freeze}. */
    @Test
    void readsRequirementsInUtf16() {
        assertThat(Project.of("main.py", "")
                        .with("requirements.txt", "\uFEFFpsycopg2==2.9\r\n".getBytes(StandardCharsets.UTF_16LE))
                        .image())
                .isEqualTo("python:3.13");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "app.py|app = Flask(__name__)|gunicorn --bind 0.0.0.0:$PORT app:app",
                "src/shop/main.py|api: FastAPI = fastapi.FastAPI()|--port $PORT shop.main:api",
                "shop/__init__.py|def create_app():\\n  app = Flask(__name__)|'shop:create_app()'",
                "main.py|print(1)|python main.py"
            })
    void findsTheApplicationOfPython(String file, String text, String start) {
        assertThat(Project.of(
                                "requirements.txt",
                                "",
                                "tests/test_a.py",
                                "app = FastAPI()",
                                file,
                                text.replace("\\n", "\n"))
                        .steps()
                        .start())
                .endsWith(start);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "runtime.txt|python-3.11.4|3.11.4",
                ".python-version|3.12|3.12",
                "pyproject.toml|requires-python = \">=3.9,<3.12\"|3.11",
                "pyproject.toml|requires-python = \"~=3.12.0\"|3.12",
                "pyproject.toml|requires-python = \"==3.10.*\"|3.10"
            })
    void takesTheVersionOfPython(String file, String text, String version) {
        assertThat(Project.of("requirements.txt", "", "main.py", "", file, text).image())
                .isEqualTo("python:" + version + "-slim");
    }

    @Test
    void goBuildsTheOneProgramOrAsksWhich() {
        Project project = Project.of(
                "go.mod",
                "module a\n\ngo 1.22.3\n",
                "cmd/shop/main.go",
                "func main() { http.ListenAndServe(\":9090\", nil) }",
                "gen.go",
                "//go:build ignore\nfunc main() {}");
        assertThat(project.image()).isEqualTo("golang:1.22");
        assertThat(project.steps().build()).endsWith("./cmd/shop");
        assertThat(project.steps().port()).isEqualTo(9090);
        assertThatThrownBy(project.with("cmd/mail/main.go", "func main() {}")::plan)
                .isInstanceOfSatisfying(
                        StateMeshException.class,
                        e -> assertThat(e.evidence().getFirst()).contains("cmd/mail/main.go", "cmd/shop/main.go"));
    }

    @Test
    void rubyTakesTheVersionThatBundlerInsistsOn() {
        Project project =
                Project.of("Gemfile", "ruby '~> 3.2.0'\ngem 'puma'", ".ruby-version", "ruby-3.3.6", "config.ru", "");
        assertThat(project.image()).isEqualTo("ruby:3.2");
        assertThat(project.steps().start()).startsWith("bundle exec puma");
        assertThat(project.with("Gemfile", "ruby file: '.ruby-version'").image())
                .isEqualTo("ruby:3.3.6");
        assertThat(project.with("bin/rails", "")
                        .with("config/application.rb", "")
                        .steps()
                        .start())
                .startsWith("bundle exec rails server");
    }

    @Test
    void phpServesThePublicFolderOrThatOfTheProcfile() {
        Project project = Project.of(
                "composer.json",
                "{\"require\": {\"php\": \"~7.2\", \"ext-json\": \"*\", \"ext-gd\": \"*\"}}",
                "public/index.php",
                "");
        assertThat(project.steps().baseImage()).endsWith("php:7.4-apache");
        assertThat(project.steps().dockerfile()).contains("'DocumentRoot /app/public'");
        assertThat(project.plan().notes()).singleElement().asString().contains("ext-gd");
        assertThat(project.with("Procfile", "web: vendor/bin/heroku-php-apache2 www/")
                        .steps()
                        .dockerfile())
                .contains("'DocumentRoot /app/www'");
    }
}
