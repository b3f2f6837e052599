// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeTest {
    private static final String STARTS = "'scripts': {'start': 'node server.js'}";

    /** railwayapp/nixpacks#1190 (lts/iron), cloudfoundry/nodejs-buildpack#809 (lts/*), railwayapp/nixpacks#1017 (a release). */
    @ParameterizedTest
    @CsvSource({"lts/iron,20", "lts/*,24", "v20.11.1,20.11.1", "22 # as in CI,22", "20.11,20.11", "23,23"})
    void takesTheVersionOfNvm(String text, String version) {
        assertThat(Project.node("{" + STARTS + "}", ".nvmrc", text + "\n").image())
                .isEqualTo("node:" + version + "-slim");
    }

    /** railwayapp/nixpacks#884: ^14.10.3 gave the default. */
    @ParameterizedTest
    @CsvSource({
        "^14.10.3,14",
        ">=18,24",
        "20.x,20",
        ">= 18 < 21,20",
        "^20.19.0 || >=22.12.0,24",
        "~20.11.0,20.11",
        "16 - 20,20",
        "*,24",
        ">=26,26"
    })
    void takesTheVersionOfEngines(String range, String version) {
        assertThat(Project.node("{'engines': {'node': '" + range + "'}, " + STARTS + "}")
                        .image())
                .isEqualTo("node:" + version + "-slim");
    }

    @ParameterizedTest
    @ValueSource(strings = {"banana", "20 AS x", ">20 <19", "99999999999"})
    void guessesNoVersion(String text) {
        assertThatThrownBy(
                        () -> Project.node("{" + STARTS + "}", ".nvmrc", text).plan())
                .hasMessageStartingWith("'.nvmrc' asks for version '" + text + "'");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "README.md||npm install --omit=dev",
                "package-lock.json|{}|npm ci --omit=dev",
                "pnpm-lock.yaml|lockfileVersion: \"6.0\"|pnpm@8 && pnpm install --frozen-lockfile",
                "yarn.lock|# v1|yarn@1 && yarn install --frozen-lockfile",
                "yarn.lock|__metadata:|cli-dist@4 && yarn install --immutable"
            })
    void installsAsTheLockFileSays(String lock, String text, String install) {
        assertThat(Project.node("{" + STARTS + "}", lock, text == null ? "" : text)
                        .steps()
                        .install())
                .contains(install);
    }

    @Test
    void packageManagerGoesBeforeAStrayLockFile() {
        assertThat(Project.node("{'packageManager': 'pnpm@9.1.0+sha512.ab', " + STARTS + "}", "yarn.lock", "")
                        .steps()
                        .install())
                .contains("pnpm@9.1.0 && pnpm install --prod=true");
    }

    @Test
    void dependenciesAreInstalledBeforeTheSourcesCome() {
        assertThat(Project.node("{" + STARTS + "}", "package-lock.json", "{}")
                        .steps()
                        .dockerfile())
                .containsSubsequence("package.json package-lock.json ./", "npm ci", " . ./");
    }

    /** coollabsio/coolify#222, railwayapp/railpack#117, railwayapp/railpack#160: installing missed files of the project. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "'scripts': {'postinstall': 'node setup.js'}",
                "'devDependencies': {'prisma': '6'}",
                "'workspaces': ['a']",
                "'dependencies': {'a': 'file:a'}"
            })
    void anInstallThatReadsSourcesHasThem(String field) {
        assertThat(Project.node("{" + field + "}", "server.js", "").steps().dockerfile())
                .containsSubsequence(" . ./", "npm install");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "'scripts': {'start': 'node a.js', 'prestart': 'node b.js'}|npm run start",
                "'scripts': {'start': 'nest start', 'start:prod': 'node dist/main'}|node dist/main",
                "'scripts': {'build': 'tsc'}, 'main': 'dist/a.js'|node dist/a.js",
                "'scripts': {'build': 'nuxt build'}, 'dependencies': {'nuxt': '3', 'vite': '7'}|node .output/server/index.mjs",
                "'scripts': {'build': 'vite build', 'start': 'node a.js'}, 'dependencies': {'vite': '7'}|node a.js",
                "'scripts': {'build': 'react-scripts build', 'start': 'react-scripts start'}|~~",
                "'scripts': {'build': 'node make.js'}|~~"
            })
    void findsWhatStartsOrThatPagesAreBuilt(String fields, String start) {
        assertThat(Project.node("{" + fields + "}").steps().start()).isEqualTo(start);
    }

    @Test
    void pagesWithARouterAreASinglePage() {
        assertThat(Project.node("{'scripts': {'build': 'vite build'}, 'dependencies': {'vue-router': '4'}}")
                        .steps()
                        .singlePage())
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "app.listen(3000),3000",
        "const PORT = 4000; app.listen(PORT),4000",
        "const port = 3000; app.listen(process.env.PORT || port),8080"
    })
    void goesToThePortThatTheProgramHasWrittenIntoIt(String program, int port) {
        assertThat(Project.node("{" + STARTS + "}", "server.js", program)
                        .steps()
                        .port())
                .isEqualTo(port);
    }

    @Test
    void saysWhereThePackageIsBroken() {
        assertThatThrownBy(() -> Project.node("{\n'a': 1,\n}").plan())
                .hasMessageStartingWith("'package.json' is not valid JSON at line 3");
    }
}
