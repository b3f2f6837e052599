// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import net.statemesh.api.error.StateMeshException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StartCommandsTest {
    private static final String VITE = "{'scripts': {'build': 'vite build'}, 'devDependencies': {'vite': '7'}}";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            uvicorn main:api --host 0.0.0.0 --port 8000          | 8000
            gunicorn -w 16 -b 0.0.0.0:5000 main:app              | 5000
            gunicorn --bind=:5001 main:app                       | 5001
            python manage.py runserver 0.0.0.0:8001              | 8001
            python -m http.server 9000                           | 9000
            puma -b tcp://0.0.0.0:9292                           | 9292
            php -S 0.0.0.0:8002                                  | 8002
            java -Dserver.port=8003 -jar a.jar                   | 8003
            PORT=4000 python main.py                             | 4000
            DB_PORT=5432 python main.py --metrics-port 9100      | 8080
            pg_isready -p 5432 && uvicorn main:api --port $PORT  | 8080
            uvicorn main:api --port ${PORT:-8000}                | 8080
            """)
    void aLiteralPortIsRouted(String command, int port) {
        assertThat(Project.of("requirements.txt", "", "Procfile", "web: " + command)
                        .steps()
                        .port())
                .isEqualTo(port);
    }

    @Test
    void thePortIsFoundBehindPackageScriptsAndAConflictIsPointedOut() {
        Project project = Project.node("{'scripts': {'start': 'npm run serve', 'serve': 'next start -p 3001'}}");
        assertThat(project.steps().port()).isEqualTo(3001);
        project.port = 80;
        assertThat(project.plan().notes()).singleElement().asString().contains("--port 3001");
    }

    @Test
    void serversThatIgnorePortAreToldByTheirOwnVariables() {
        assertThat(Project.of("requirements.txt", "", "Procfile", "web: uvicorn main:api")
                        .steps()
                        .dockerfile())
                .contains("UVICORN_HOST=0.0.0.0", "ENV UVICORN_PORT=8080");
    }

    @Test
    void theReleaseLineIsPartOfThePlan() {
        BuildPlan plan = Project.of("requirements.txt", "", "Procfile", "web: python a.py\nrelease: python b.py")
                .plan();
        assertThat(plan.releaseCommand()).isEqualTo("python b.py");
        assertThat(plan.notes()).isEmpty();
    }

    @Test
    void streamlitRunsItsMainScript() {
        assertThat(Project.of("requirements.txt", "streamlit", "app.py", "import streamlit as st")
                        .steps()
                        .start())
                .isEqualTo("python -m streamlit run app.py --server.address 0.0.0.0 --server.port $PORT");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            {'scripts': {'start': 'node a.js'}}                 | bun.lockb         | docker.io/oven/bun:1
            {'scripts': {'start': 'bun a.ts'}}                  | package-lock.json | docker.io/oven/bun:1
            {'packageManager': 'bun@1.2.3', 'module': 'a.ts'}   | a.ts              | docker.io/oven/bun:1.2.3
            {'packageManager': 'yarn@1', 'main': 'bun.lock'}    | bun.lock          | docker.io/library/node:24-slim
            """)
    void bunProjectsAreBuiltWithBun(String json, String file, String image) {
        assertThat(Project.node(json, file, "").steps().buildImage()).isEqualTo(image);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "import { a } from 'vue'",
                "export * from './App.vue'",
                "import('./lazy')",
                "use(import.meta.env.A)"
            })
    void aSiteIsBuiltIfAnyModuleThatItLoadsNeedsABundler(String inner) {
        Project project = Project.node(
                VITE,
                "index.html",
                "<script type=module src=/src/main.js></script>",
                "src/main.js",
                "import '../lib/a.js'",
                "lib/a.js",
                "import '/src/main.js'\n" + inner);
        assertThat(project.steps().build()).isEqualTo("npm run build");
    }

    @Test
    void aFolderWithOnlyAComposeFileSuggestsTheFlag() {
        assertThatThrownBy(Project.of("compose.yaml", "")::plan)
                .isInstanceOfSatisfying(
                        StateMeshException.class,
                        e -> assertThat(e.next().getFirst()).startsWith("statemesh deploy -f shop"));
    }
}
