// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.cli.source.folder.SourceFolder;
import net.statemesh.machine.SystemProgram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PackageLoginsTest {
    private static final String SCRIPTS = "{'scripts': {'build': 'tsc', 'start': 'node server.js'}}";

    @Test
    void onlyTheInstallStepOfAStageThatIsNotPushedSeesAToken() {
        String dockerfile = Project.node(SCRIPTS, ".npmrc", "//registry.example/:_authToken=hush")
                .steps()
                .dockerfile();

        assertThat(dockerfile)
                .containsSubsequence(
                        " AS build", ".npmrc ./", "npm install", " . ./", "sed -i", "npm run build", "FROM ")
                .doesNotContain("hush");
        assertThat(dockerfile.substring(dockerfile.lastIndexOf("FROM ")).lines())
                .filteredOn(line -> line.startsWith("COPY"))
                .isNotEmpty()
                .allMatch(line -> line.startsWith("COPY --from=build"));
    }

    @Test
    void aFileWithoutAWrittenTokenNeedsNoSecondStage() {
        Project project = Project.node(SCRIPTS, ".npmrc", "fund=false\n//registry.example/:_authToken=${NPM_TOKEN}");

        assertThat(project.steps().dockerfile()).doesNotContain("AS build", "sed -i");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            .npmrc          | //registry.example/:_authToken=hush
            my app/.npmrc   | //registry.example/:_password=hush
            .npmrc          | registry=https://ann:hush@registry.example/
            .yarnrc.yml     | npmAuthToken: hush
            bunfig.toml     | registry = { url = "https://registry.example", token = "hush" }
            """)
    void theLoginIsRemovedAndTheOtherSettingsStay(String path, String login, @TempDir Path folder) throws Exception {
        String other = "@shop:registry=https://registry.example/\n";
        Files.createDirectories(folder.resolve(path).getParent());
        Files.writeString(folder.resolve(path), other + login + "\n");
        String removal = PackageLogins.removal(new SourceFolder(folder, false).kept());

        SystemProgram.of(List.of("sh", "-c", "cd \"$0\" && " + removal, folder.toString()))
                .run();

        assertThat(Files.readString(folder.resolve(path))).isEqualTo(other);
    }
}
